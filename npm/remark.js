// For every tool with remark: fenced blocks with the language `recraft` become figures, in Markdown and in MDX.
//
// This is the plugin for browsers, which has no films. Node gets remark-films.js under the same name.
import { replaceBlocks } from "./fence.js";

export default () => (tree) => replaceBlocks(tree);
