// Shows a code block with the language `recraft` as a figure, and passes all others to the site's component. index.js sets up both aliases.
import CodeBlock from "@recraft-lab-site/CodeBlock";
import { createElement } from "react";
import { figure, figureKey } from "../fence.js";
import { drawn } from "./drawn.js";

export default (props) => {
  const language = /language-(\S+)/.exec(props.className ?? "")?.[1] ?? props.language;
  // A block that names a scenario of the library is empty.
  const code = props.children ?? "";
  const attributes = typeof code === "string" ? figure(`${language} ${props.metastring ?? ""}`, code) : null;
  if (!attributes) return createElement(CodeBlock, props);
  const html = drawn.get(figureKey(attributes));
  // The build does not see a block that a component makes.
  if (!html) return createElement("recraft-lab", attributes);
  return createElement("div", { dangerouslySetInnerHTML: { __html: html } });
};
