export default {
  title: "A site with labs",
  url: "https://docs.example",
  baseUrl: "/",
  headTags: [{ tagName: "link", attributes: { rel: "icon", href: "data:," } }],
  themes: ["recraft-lab/docusaurus"],
  presets: [["classic", { docs: { routeBasePath: "/" }, blog: false }]],
};
