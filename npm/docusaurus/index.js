// For Docusaurus: `themes: ["recraft-lab/docusaurus"]` in docusaurus.config.js.
import { fileURLToPath } from "node:url";
import { drawer, FILMS } from "../draw.js";

const file = (path) => fileURLToPath(new URL(path, import.meta.url));

/** Docusaurus calls this for each language of the site, with the base of this language. */
export default ({ baseUrl, i18n }) => ({
  name: "recraft-lab",
  getClientModules: () => [file("./client.js")],
  getThemePath: () => file("./theme"),
  configureWebpack: (_, isServer) => {
    const lang = i18n.localeConfigs[i18n.currentLocale].htmlLang;
    // The bundler keeps a page from an earlier build only if these options are the same.
    const options = { address: baseUrl + FILMS, lang, isServer, fingerprint: drawer().fingerprint() };
    // Docusaurus takes each rule with such a `test` for one of its own, so this one has `resource`.
    return { module: { rules: [{ resource: /\.mdx?$/i, enforce: "post", loader: file("./loader.js"), options }] } };
  },
});
