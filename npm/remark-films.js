// The plugin for remark in Node. With a folder and its URL, it also draws films: `[recraft, { folder: "public/films", address: "/films/" }]`.
import { drawBlock, writeFilms } from "./draw.js";
import { replaceBlocks } from "./fence.js";

/** @param {{ folder?: string, address?: string, lang?: string }} [options] `lang` is the language of the pages. */
export default ({ folder, address, lang } = {}) => {
  if (folder === undefined && address === undefined) return (tree) => replaceBlocks(tree);
  if (typeof folder !== "string" || typeof address !== "string") {
    throw new Error('recraft-lab/remark: films need a folder and its URL, such as { folder: "public/films", address: "/films/" }');
  }
  // Most tools do not show the messages of a file, so a warning goes to the console.
  const warn = (message) => console.warn(`recraft-lab: ${message}`);
  return (tree, file) => {
    replaceBlocks(tree, (attributes) => {
      const drawn = drawBlock(attributes, { address, lang, file: file?.path, warn });
      writeFilms(folder, drawn.files);
      return drawn;
    });
  };
};
