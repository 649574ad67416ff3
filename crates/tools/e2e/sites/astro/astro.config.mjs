import starlight from "@astrojs/starlight";
import { defineConfig } from "astro/config";
import recraft from "recraft-lab/astro";

export default defineConfig({ integrations: [recraft(), starlight({ title: "A site with labs" })] });
