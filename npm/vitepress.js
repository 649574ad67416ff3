// For VitePress: `export default withRecraft({ title: "…" })` in .vitepress/config.mjs.
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { drawBlock, FILMS, filmsUsedIn, serveFilms, writeIfChanged } from "./draw.js";
import { plainElement } from "./drawing/drawer.mjs";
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

/** @param {any} md @param {(attributes: Record<string, string>, page: any) => string} element */
const renderBlocks = (md, element) => {
  md.core.ruler.push("recraft-lab", moveScenarios);
  const { fence } = md.renderer.rules;
  md.renderer.rules.fence = (tokens, place, options, page, renderer) => {
    const attributes = figure(tokens[place].info, tokens[place].content);
    if (!attributes) return fence(tokens, place, options, page, renderer);
    return `${element(attributes, page)}\n`;
  };
};

/** Turns the blocks into figures without films. Works with markdown-it in other tools, too. @param {any} md */
export const markdownIt = (md) => renderBlocks(md, plainElement);

/** The films of one site. They stay in memory until the site is built, so nothing is written into its sources. */
class Films {
  /** @type {Map<string, string>} */
  #files = new Map();
  /** VitePress reads a page several times. @type {Set<string>} */
  #warned = new Set();

  /** @param {Record<string, string>} attributes @param {{ path?: string, realPath?: string, localeIndex?: string }} page */
  element(attributes, page) {
    // VitePress keeps its settings here. Only they have the base that was given on the command line.
    const { site, logger } = globalThis.VITEPRESS_CONFIG;
    const { html, files } = drawBlock(attributes, {
      address: site.base + FILMS,
      lang: site.locales[page.localeIndex ?? "root"]?.lang ?? site.lang,
      file: page.realPath ?? page.path,
      warn: (message) => {
        if (!this.#warned.has(message)) logger.warn(`recraft-lab: ${message}`);
        this.#warned.add(message);
      },
    });
    for (const [name, svg] of Object.entries(files)) this.#files.set(name, svg);
    // Without v-pre, Vue would run {{ … }} in a caption.
    return html.replace("<recraft-lab", "<recraft-lab v-pre");
  }

  /** A plugin for `vitepress dev`. */
  server() {
    return {
      name: "recraft-lab-films",
      configureServer: (server) => {
        server.middlewares.use(serveFilms((name) => this.#files.get(name)));
      },
    };
  }

  /** Writes only the films that the built site uses: its search draws some, too. @param {string} site */
  publish(site) {
    const names = filmsUsedIn(site).filter((name) => this.#files.has(name));
    for (const name of names) writeIfChanged(join(site, FILMS, name), this.#files.get(name));
  }
}

/** Loads the element with the site. VitePress preloads each import() of its own script: with a plain import, that would be the whole lab. */
const loader = {
  name: "recraft-lab",
  transform: (code, id) =>
    /vitepress\/dist\/client\/app\/index\.js/.test(id) ? `if (!import.meta.env.SSR) import(${JSON.stringify(ELEMENT)});\n${code}` : undefined,
};

/** @param {Record<string, any>} config */
export const withRecraft = (config = {}) => {
  const { markdown, vue, vite } = config;
  const films = new Films();
  const compilerOptions = vue?.template?.compilerOptions;
  const isCustomElement = (tag) => tag === "recraft-lab" || Boolean(compilerOptions?.isCustomElement?.(tag));
  return {
    ...config,
    markdown: {
      ...markdown,
      config: async (md) => {
        await markdown?.config?.(md);
        renderBlocks(md, (attributes, page) => films.element(attributes, page));
      },
    },
    vue: { ...vue, template: { ...vue?.template, compilerOptions: { ...compilerOptions, isCustomElement } } },
    vite: { ...vite, plugins: [...(vite?.plugins ?? []), loader, films.server()] },
    buildEnd: async (built) => {
      films.publish(built.outDir);
      await config.buildEnd?.(built);
    },
  };
};
