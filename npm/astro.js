// For Astro and Starlight: `integrations: [recraft()]` in astro.config.mjs.
import { figureNode } from "./fence.js";
import remark from "./remark.js";

export default () => ({
  name: "recraft-lab",
  hooks: {
    "astro:config:setup": ({ config, injectScript, updateConfig }) => {
      injectScript("page", 'import "recraft-lab";');
      // Astro 7 reads Markdown with Sätteri, or with remark if the site asks for it. Astro 5 has no such choice.
      const { mdastPlugins, remarkPlugins } = config.markdown.processor?.options ?? {};
      if (mdastPlugins) mdastPlugins.push({ name: "recraft-lab", code: figureNode });
      else if (remarkPlugins) remarkPlugins.push(remark);
      else updateConfig({ markdown: { remarkPlugins: [remark] } });
    },
  },
});
