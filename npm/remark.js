// For every tool with remark: fenced blocks with the language `recraft` become figures, in Markdown and in MDX.
import { figureNode } from "./fence.js";

export default () => {
  const walk = (node) => {
    for (const child of node.children ?? []) {
      const figure = child.type === "code" && figureNode(child);
      if (figure) Object.assign(child, figure, { value: undefined });
      else walk(child);
    }
  };
  return walk;
};
