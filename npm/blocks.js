// Finds the blocks with the language `recraft` in a Markdown file, where a tool does not give them to us, or does not say where they are.

/** @typedef {{ info: string, code: string, line: number }} Block `line` is that of the first fence, counted from 1. */

// A block can be in a quotation, and can begin an item of a list.
const OPENS = /^((?:\s*(?:>|[-+*:]\s|\d+[.)]\s))*\s*)(`{3,}(?=[^`]*$)|~{3,})(.*)$/;

/** A text without the marks that some editors add. @param {string} text */
export const plainText = (text) => text.replace(/^\uFEFF/, "").replace(/\r\n?/g, "\n");

/** A line of a block, without what stands before the block. @param {string} line @param {string} before */
const inside = (line, before) => {
  let rest = line;
  for (const sign of before) {
    if (sign === ">") rest = rest.replace(/^\s*>/, "");
    else rest = rest.replace(/^[ \t]/, "");
  }
  return rest;
};

/** Whether a line ends the quotation, the item or the indented code in which a block began. @param {string} line @param {string} before */
const leaves = (line, before) => {
  if (before.includes(">")) return !/^\s*>/.test(line);
  // A fence can have up to three spaces before it anywhere.
  return !/^ {0,3}$/.test(before) && /^\S/.test(line);
};

/** @param {string} markdown @returns {Block[]} */
export const blocksIn = (markdown) => {
  /** @type {Block[]} */
  const blocks = [];
  /** @type {{ before: string, fence: string, block: Block } | null} */
  let open = null;
  let isComment = false;
  for (const [place, line] of plainText(markdown).replace(/\n$/, "").split("\n").entries()) {
    if (open && leaves(line, open.before)) open = null;
    if (open) {
      const text = inside(line, open.before);
      if (/^ {0,3}(`+|~+)\s*$/.test(text) && text.includes(open.fence)) open = null;
      else open.block.code += `${text}\n`;
    } else if (isComment || /^\s*<!--/.test(line)) {
      isComment = !line.includes("-->");
    } else if (OPENS.test(line)) {
      const [, before, fence, info] = OPENS.exec(line);
      open = { before, fence, block: { info: info.trim(), code: "", line: place + 1 } };
      blocks.push(open.block);
    }
  }
  return blocks.filter(({ info }) => /^recraft($|[\s,{])/.test(info));
};
