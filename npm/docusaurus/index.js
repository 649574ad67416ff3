// For Docusaurus: `themes: ["recraft-lab/docusaurus"]` in docusaurus.config.js.
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { drawer, FILMS, writeIfChanged } from "../draw.js";
import { readSimulator, simulatorSetting } from "../simulator.js";

const file = (path) => fileURLToPath(new URL(path, import.meta.url));

/** The scripts that load the element. @param {import("../simulator.js").Simulator | undefined} simulator @param {string} generatedFilesDir */
const clientModules = (simulator, generatedFilesDir) => {
  if (simulator === undefined) return [file("./client.js")];
  const setting = join(generatedFilesDir, "recraft-lab/simulator.js");
  writeIfChanged(setting, simulatorSetting(simulator));
  return [setting, file("./client-films.js")];
};

/**
 * The aliases that put code-block.js in front of the site's `CodeBlock`, whether that comes from a theme or is swizzled. A theme component cannot
 * do this: it can wrap only the first theme's version, so it would hide other wrappers, such as live code blocks, or be hidden by them.
 * @param {Record<string, string>} aliases The aliases that Docusaurus has made for all themes.
 */
const codeBlockAliases = (aliases) => {
  const original = aliases["@theme/CodeBlock"];
  if (!original) return {};
  return { "@theme/CodeBlock": file("./code-block.js"), "@recraft-lab-site/CodeBlock": original };
};

/** Docusaurus calls this for each language of the site, with the base of this language. */
export default ({ baseUrl, i18n, generatedFilesDir }, { simulator = undefined } = {}) => ({
  name: "recraft-lab",
  getClientModules: () => clientModules(readSimulator(simulator), generatedFilesDir),
  configureWebpack: (config, isServer) => {
    const lang = i18n.localeConfigs[i18n.currentLocale].htmlLang;
    // The bundler keeps a page from an earlier build only if these options are the same.
    const options = { address: baseUrl + FILMS, lang, hasSimulator: simulator !== false, isServer, fingerprint: drawer().fingerprint() };
    return {
      resolve: { alias: codeBlockAliases(config.resolve.alias) },
      // Docusaurus takes each rule with such a `test` for one of its own, so these have `resource`.
      module: {
        rules: [
          { resource: /\.mdx?$/i, enforce: "pre", loader: file("./without-solutions.js") },
          { resource: /\.mdx?$/i, enforce: "post", loader: file("./loader.js"), options },
        ],
      },
    };
  },
});
