// <recraft-lab>: ReCraft Lab in any page, by one tag:
//
//   <script defer src="https://lab.example/recraft-lab.js"></script>
//   <recraft-lab scenario="merge"></recraft-lab>
//
// docs/embedding.md describes the attributes, methods and events, and recraft-lab.d.ts has their types. The build joins
// this script and its imports into one file (xtask/src/element.rs). It defines only the element. Outside it, it changes only the
// numbers of the fragments on its slide, in a deck of reveal.js.
import { RecraftLab } from "./element/lab-element.js";

// Site generators also load this script on a server, where there is no page. So no module may need the page while it loads.
if (typeof document !== "undefined" && !customElements.get("recraft-lab")) customElements.define("recraft-lab", RecraftLab);
