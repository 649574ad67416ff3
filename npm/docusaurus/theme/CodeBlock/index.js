// Code blocks of the site. Those with the language `recraft` are figures.
import CodeBlock from "@theme-init/CodeBlock";
import { createElement } from "react";
import { figure, figureKey } from "../../../fence.js";
import { drawn } from "../../drawn.js";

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
