// For Astro and Starlight: `integrations: [recraft()]` in astro.config.mjs.
//
// Astro keeps the HTML of its pages from one build to the next. So the films wait in its cache, too, and each build takes those that it uses.
import { randomUUID } from "node:crypto";
import { existsSync, readFileSync, rmSync } from "node:fs";
import { join, relative, sep } from "node:path";
import { fileURLToPath } from "node:url";
import { drawBlock, drawer, ELEMENT, FILMS, filmsUsedIn, serveFilms, writeFilms, writeIfChanged } from "./draw.js";
import { figureNode, replaceBlocks } from "./fence.js";
import { readSimulator, simulatorSetting } from "./simulator.js";

/** A file in our cache. While it exists, Astro may keep its pages. */
const STAMP = "stamp";

/**
 * Astro reads all pages again when its settings change, so this text becomes a part of them. It changes with the lab, when the films are lost, and
 * after a warning: each build must repeat the warning until the author corrects the block.
 * @param {string} cache @param {boolean} hasSimulator
 */
const stamp = (cache, hasSimulator) => {
  const file = join(cache, STAMP);
  if (!existsSync(file)) writeIfChanged(file, randomUUID());
  return `${drawer().fingerprint()}-${hasSimulator}-${readFileSync(file, "utf8")}`;
};

/** The language of a page: that of a folder in its path, or else the default. @param {any} config @param {string | undefined} file */
const languageOf = ({ i18n, srcDir }, file) => {
  if (!i18n) return undefined;
  const folders = file ? relative(fileURLToPath(srcDir), file).toLowerCase().split(sep) : [];
  const locales = i18n.locales.map((locale) => (typeof locale === "string" ? { path: locale, codes: [locale] } : locale));
  const own = locales.find(({ path }) => folders.includes(path.toLowerCase()));
  const usual = locales.find(({ path }) => path === i18n.defaultLocale);
  return (own ?? usual)?.codes[0] ?? i18n.defaultLocale;
};

/** @param {{ simulator?: import("./simulator.js").Simulator }} [options] */
export default (options = {}) => {
  const simulator = readSimulator(options.simulator);
  const hasSimulator = simulator !== false;
  /** The settings of the site, after all integrations have changed them. Starlight adds the languages. */
  let settings;
  let cache = "";

  /** @param {string} name */
  const cached = (name) => (existsSync(join(cache, name)) ? readFileSync(join(cache, name), "utf8") : undefined);

  /** @param {string | undefined} file @param {any} logger @returns {import("./fence.js").Draw} */
  const drawIn = (file, logger) => (attributes) => {
    const address = `${settings.base.replace(/\/$/, "")}/${FILMS}`;
    const drawn = drawBlock(attributes, { address, lang: languageOf(settings, file), hasSimulator, file, warn: (message) => logger.warn(message) });
    writeFilms(cache, drawn.files);
    if (drawn.warnings.length > 0) rmSync(join(cache, STAMP), { force: true });
    return drawn;
  };

  return {
    name: "recraft-lab",
    hooks: {
      "astro:config:setup": ({ config, injectScript, updateConfig, logger }) => {
        cache = fileURLToPath(new URL(FILMS, config.cacheDir));
        if (simulator === undefined) injectScript("page", 'import "recraft-lab";');
        else injectScript("page", `${simulatorSetting(simulator)}import(${JSON.stringify(ELEMENT)});`);
        const code = (block, { fileURL }) => figureNode(block, drawIn(fileURL && fileURLToPath(fileURL), logger));
        const remark = [() => (tree, file) => replaceBlocks(tree, drawIn(file.path, logger)), { stamp: stamp(cache, hasSimulator) }];
        // Astro 7 reads Markdown with Sätteri, or with remark if the site asks for it. Astro 5 has no such choice.
        const { mdastPlugins, remarkPlugins } = config.markdown.processor?.options ?? {};
        if (mdastPlugins) mdastPlugins.push({ name: `recraft-lab-${stamp(cache, hasSimulator)}`, code });
        else if (remarkPlugins) remarkPlugins.push(remark);
        else updateConfig({ markdown: { remarkPlugins: [remark] } });
      },
      "astro:config:done": ({ config }) => {
        settings = config;
      },
      "astro:server:setup": ({ server }) => {
        server.middlewares.use(serveFilms(cached));
      },
      "astro:build:done": ({ dir }) => {
        // Pages that a server renders are in its scripts, beside `dir`.
        const names = filmsUsedIn(fileURLToPath(settings.outDir)).filter(cached);
        for (const name of names) writeIfChanged(join(fileURLToPath(dir), FILMS, name), cached(name));
      },
    },
  };
};
