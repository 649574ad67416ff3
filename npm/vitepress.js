// For VitePress: `export default withRecraft({ title: "…" })` in .vitepress/config.mjs.
import { fileURLToPath } from "node:url";
import { figure } from "./fence.js";

const ELEMENT = fileURLToPath(new URL("./index.js", import.meta.url)).replaceAll("\\", "/");

const OPENS = /<recraft-lab\b(?![^]*<\/?recraft-lab\b)/;
const SCRIPT = /<script\s+type=["']?text\/recraft["']?\s*>([^]*?)<\/script>/;

/** Vue would compile a scenario in a <script> as JavaScript. So it becomes the attribute `code` of its element. @param {any} state */
const moveScenarios = ({ tokens, md }) => {
  const html = tokens.flatMap((token) => token.children ?? [token]).filter(({ type }) => type.startsWith("html_"));
  html.forEach((token, place) => {
    const found = SCRIPT.exec(token.content);
    if (!found) return;
    const rest = token.content.slice(found.index + found[0].length);
    token.content = token.content.slice(0, found.index);
    const owner = html.slice(0, place + 1).findLast(({ content }) => OPENS.test(content));
    if (owner) owner.content = owner.content.replace(OPENS, (tag) => `${tag} code="${md.utils.escapeHtml(found[1])}"`);
    token.content += owner ? rest : found[0] + rest;
  });
};

/** Turns the blocks into figures. Works with markdown-it in other tools, too. @param {any} md */
export const markdownIt = (md) => {
  md.core.ruler.push("recraft-lab", moveScenarios);
  const { fence } = md.renderer.rules;
  md.renderer.rules.fence = (tokens, place, ...rest) => {
    const attributes = figure(tokens[place].info, tokens[place].content);
    if (!attributes) return fence(tokens, place, ...rest);
    const written = Object.entries(attributes).map(([name, value]) => ` ${name}="${md.utils.escapeHtml(value)}"`);
    return `<recraft-lab${written.join("")}></recraft-lab>\n`;
  };
};

/** Loads the element with the site. VitePress preloads each import() of its own script: with a plain import, that would be the whole lab. */
const loader = {
  name: "recraft-lab",
  transform: (code, id) =>
    /vitepress\/dist\/client\/app\/index\.js/.test(id) ? `if (!import.meta.env.SSR) import(${JSON.stringify(ELEMENT)});\n${code}` : undefined,
};

/** @param {Record<string, any>} config */
export const withRecraft = (config = {}) => {
  const { markdown, vue, vite } = config;
  const compilerOptions = vue?.template?.compilerOptions;
  const isCustomElement = (tag) => tag === "recraft-lab" || Boolean(compilerOptions?.isCustomElement?.(tag));
  return {
    ...config,
    markdown: { ...markdown, config: async (md) => (await markdown?.config?.(md), markdownIt(md)) },
    vue: { ...vue, template: { ...vue?.template, compilerOptions: { ...compilerOptions, isCustomElement } } },
    vite: { ...vite, plugins: [...(vite?.plugins ?? []), loader] },
  };
};
