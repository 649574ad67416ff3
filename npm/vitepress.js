// For VitePress: `export default withRecraft({ title: "…" })` in .vitepress/config.mjs.
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { filesOfLab, ONLY_FOR_MKDOCS } from "./commands/copy.js";
import { contentType } from "./commands/serve.js";
import { drawBlock, ELEMENT, FILMS, filmsUsedIn, serveFilms, writeIfChanged } from "./draw.js";
import { plainElement } from "./drawing/drawer.mjs";
import { figure, withoutSolution, withoutTabTitle } from "./fence.js";
import { readSimulator, simulatorSetting } from "./simulator.js";

/** @import { Import } from "./draw.js" */
/** @import { Simulator } from "./simulator.js" */

/** The folder of the simulator in a built site. */
const SIMULATOR = "recraft-simulator";
/** The element with the lab as one large chunk. Only figures with `sandbox` load that chunk. */
const ELEMENT_WITH_PAGE = fileURLToPath(new URL("./index.js", import.meta.url)).replaceAll("\\", "/");

/** VitePress appends this word to the first block of a code group. */
const ACTIVE = / active$/;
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
    if (owner) owner.content = owner.content.replace(OPENS, (tag) => `${tag} code="${md.utils.escapeHtml(withoutSolution(found[1]))}"`);
    token.content += owner ? rest : found[0] + rest;
  });
};

/** Marks the blocks that are tabs of a `::: code-group`. @param {any} state */
const markTabs = ({ tokens }) => {
  let isInGroup = false;
  for (const token of tokens) {
    if (token.type.startsWith("container_code-group_")) isInGroup = token.nesting > 0;
    else if (isInGroup && token.type === "fence") token.meta = { ...token.meta, isRecraftTab: true };
  }
};

/** The file that a `<<<` line imports, if the block is one. VitePress 1 keeps it in `src`, and VitePress 2 in `meta`. @param {any} token @returns {Import | undefined} */
const importOf = ({ src, meta }) => {
  if (src) return { file: src[0], region: src[1] };
  if (meta?.src) return { file: meta.src, region: meta.region };
  return undefined;
};

/** @param {any} md @param {(attributes: Record<string, string>, page: any, imported?: Import) => string} element */
const renderBlocks = (md, element) => {
  md.core.ruler.push("recraft-lab", moveScenarios);
  md.core.ruler.push("recraft-lab-tabs", markTabs);
  const { fence } = md.renderer.rules;
  md.renderer.rules.fence = (tokens, index, options, page, renderer) => {
    const token = tokens[index];
    const renderAsCode = () => fence(tokens, index, options, page, renderer);
    const isTab = Boolean(token.meta?.isRecraftTab);
    const isActive = isTab && ACTIVE.test(token.info);
    const info = withoutTabTitle(isActive ? token.info.replace(ACTIVE, "") : token.info);
    if (!figure(info, token.content)) return renderAsCode();
    const imported = importOf(token);
    if (imported) {
      // For `<<< file`, VitePress reads and watches the file only when it renders the block as code.
      token.info = "txt";
      renderAsCode();
    }
    const html = element(figure(info, token.content), page, imported);
    if (!isTab) return `${html}\n`;
    return `<div class="vp-block${isActive ? " active" : ""}" style="padding:0">${html}</div>\n`;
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
  #hasSimulator;

  /** @param {boolean} hasSimulator */
  constructor(hasSimulator) {
    this.#hasSimulator = hasSimulator;
  }

  /** @param {Record<string, string>} attributes @param {{ path?: string, realPath?: string, localeIndex?: string }} page @param {Import} [imported] */
  element(attributes, page, imported) {
    // VitePress keeps its settings here. Only they have the base that was given on the command line.
    const { site, logger } = globalThis.VITEPRESS_CONFIG;
    const { html, files } = drawBlock(attributes, {
      address: site.base + FILMS,
      lang: site.locales[page.localeIndex ?? "root"]?.lang ?? site.lang,
      hasSimulator: this.#hasSimulator,
      file: page.realPath ?? page.path,
      imported,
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

/** The simulator as separate files, so that a reader loads only those that a figure uses. */
const simulatorFiles = () => filesOfLab({ figures: true, posters: true }).filter(({ path }) => !ONLY_FOR_MKDOCS.test(path));

/** Serves the simulator in `vitepress dev`. */
const simulatorServer = {
  name: "recraft-lab-simulator",
  configureServer: (server) => {
    const files = new Map(simulatorFiles().map(({ path, content }) => [`/${path.replaceAll("\\", "/")}`, content]));
    server.middlewares.use(server.config.base + SIMULATOR, (request, response, next) => {
      const path = request.url.split("?")[0].replace(/\/$/, "/index.html");
      if (!files.has(path)) return next();
      response.writeHead(200, { "content-type": contentType(path) }).end(files.get(path));
    });
  },
};

/**
 * Loads the element with the site. VitePress preloads each import() of its own script: with a plain import, that would be the whole lab.
 * @param {Simulator | undefined} simulator
 */
const loader = (simulator) => ({
  name: "recraft-lab",
  transform: (code, id) => {
    if (!/vitepress\/dist\/client\/app\/index\.js/.test(id)) return undefined;
    const setting = simulatorSetting(simulator ?? `${globalThis.VITEPRESS_CONFIG.site.base}${SIMULATOR}/`);
    const script = simulator === undefined ? ELEMENT_WITH_PAGE : ELEMENT;
    return `${setting}if (!import.meta.env.SSR) import(${JSON.stringify(script)});\n${code}`;
  },
});

/** @param {Record<string, any>} config @param {{ simulator?: Simulator }} options By default, the site gets its own simulator. */
export const withRecraft = (config = {}, options = {}) => {
  const { markdown, vue, vite } = config;
  const simulator = readSimulator(options.simulator);
  const films = new Films(simulator !== false);
  const plugins = [...(vite?.plugins ?? []), loader(simulator), films.server()];
  if (simulator === undefined) plugins.push(simulatorServer);
  const compilerOptions = vue?.template?.compilerOptions;
  const isCustomElement = (tag) => tag === "recraft-lab" || Boolean(compilerOptions?.isCustomElement?.(tag));
  return {
    ...config,
    markdown: {
      ...markdown,
      config: async (md) => {
        await markdown?.config?.(md);
        renderBlocks(md, (attributes, page, imported) => films.element(attributes, page, imported));
      },
    },
    vue: { ...vue, template: { ...vue?.template, compilerOptions: { ...compilerOptions, isCustomElement } } },
    vite: { ...vite, plugins },
    buildEnd: async (built) => {
      films.publish(built.outDir);
      if (simulator === undefined) {
        for (const { path, content } of simulatorFiles()) writeIfChanged(join(built.outDir, SIMULATOR, path), content);
      }
      await config.buildEnd?.(built);
    },
  };
};
