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

/** Docusaurus calls this for each language of the site, with the base of this language. */
export default ({ baseUrl, i18n, generatedFilesDir }, { simulator = undefined } = {}) => ({
  name: "recraft-lab",
  getClientModules: () => clientModules(readSimulator(simulator), generatedFilesDir),
  getThemePath: () => file("./theme"),
  configureWebpack: (_, isServer) => {
    const lang = i18n.localeConfigs[i18n.currentLocale].htmlLang;
    // The bundler keeps a page from an earlier build only if these options are the same.
    const options = { address: baseUrl + FILMS, lang, hasSimulator: simulator !== false, isServer, fingerprint: drawer().fingerprint() };
    // Docusaurus takes each rule with such a `test` for one of its own, so this one has `resource`.
    return { module: { rules: [{ resource: /\.mdx?$/i, enforce: "post", loader: file("./loader.js"), options }] } };
  },
});
