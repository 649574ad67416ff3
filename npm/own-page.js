// Gives the element the page that its frames show, and the first pictures of the scenarios. They are texts in modules, so that every bundler finds
// them. The page is large, and is loaded when the reader gets to the first figure.
import { pictures } from "./pictures.js";

/** @type {Promise<string> | undefined} */
let loading;

/** The address of a text as a file. @type {(text: string, type: string) => string} */
const file = (text, type) => URL.createObjectURL(new Blob([text], { type }));

const load = async () => {
  const { default: html } = await import("./page.js");
  // The page looks for its files beside this address. It has them all inside.
  const base = document.createElement("base");
  base.href = new URL(".", document.baseURI).href;
  // A window that a figure opens has the policy of the figure before it reads this tag. A later <base> has no effect, so the rule is not needed.
  const page = html.replace("base-uri 'none'; ", "").replace("<head>", () => "<head>" + base.outerHTML);
  return file(page, "text/html");
};

/** @type {(frame: HTMLIFrameElement, hash: string) => Promise<void>} */
const open = async (frame, hash) => {
  if (frame.src) return;
  loading ??= load();
  try {
    frame.src = (await loading) + hash;
  } catch (error) {
    // The next figure tries again.
    loading = undefined;
    throw error;
  }
};

/** The address of the first picture of a scenario or preset, if there is one. @type {(name: string | null, theme: string) => Promise<string | null>} */
const picture = async (name, theme) => {
  const found = name !== null && Object.hasOwn(pictures, name) ? await pictures[name]().catch(() => null) : null;
  return found && file(theme === "dark" ? found.dark : found.light, "image/svg+xml");
};

// The element looks for them here, because it may start as soon as its own script is there.
Object.assign(globalThis, { [Symbol.for("recraft-lab page")]: { open, picture } });
