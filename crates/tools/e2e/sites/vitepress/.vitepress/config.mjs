import { withRecraft } from "recraft-lab/vitepress";

export default withRecraft({ title: "A site with labs", head: [["link", { rel: "icon", href: "data:," }]] });
