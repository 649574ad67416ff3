// How the element fits into the page around it: its theme, its keyboard, and the start of its framework.

/** Whether React still has to take over this element of a page from a server. It marks its root first, and then the elements. */
const isAwaited = (element) => {
  const mark = (node, name) => Object.keys(node).find((key) => key.startsWith(name));
  if (mark(element, "__reactFiber$")) return false;
  for (let node = element.parentNode; node; node = node.parentNode) {
    if (node[mark(node, "__reactProps$")]?.dangerouslySetInnerHTML) return false;
    if (mark(node, "__reactContainer$")) return true;
  }
  return false;
};

/** Waits until an element may get its frame: React expects to find the page as the server has sent it. */
export const settled = async (element) => {
  if (document.readyState !== "complete") await new Promise((done) => addEventListener("load", done, { once: true }));
  const pause = () => new Promise((done) => setTimeout(done, 50));
  await pause();
  for (let tries = 0; tries < 100 && isAwaited(element); tries += 1) await pause();
};

/** The red, green and blue of a colour that is written in another way, such as oklch(…). This is slow. */
const painted = (color) => {
  const context = document.createElement("canvas").getContext("2d", { willReadFrequently: true });
  context.fillStyle = color;
  context.fillRect(0, 0, 1, 1);
  return context.getImageData(0, 0, 1, 1).data;
};

/** Whether the text of the page is light, so that its background is dark. This works with any theme. */
const isDark = (element) => {
  const { color } = getComputedStyle(element);
  const [red, green, blue] =
    color
      .match(/^rgba?\((\d+), (\d+), (\d+)/)
      ?.slice(1)
      .map(Number) ?? painted(color);
  return 0.2126 * red + 0.7152 * green + 0.0722 * blue > 140;
};

/** The theme that the lab should have now. @param {HTMLElement} element */
export const chosenTheme = (element) => {
  const theme = element.getAttribute("theme");
  if (["light", "dark", "contrast"].includes(theme)) return theme;
  if (theme === "system") return "auto";
  return isDark(element) ? "dark" : "light";
};

/** Reports that the theme of the page may have changed. @param {AbortSignal} signal @param {() => void} onChange */
export const watchTheme = (signal, onChange) => {
  matchMedia("(prefers-color-scheme: dark)").addEventListener("change", onChange, { signal });
  const watcher = new MutationObserver(() => {
    onChange();
    // Some pages fade from one theme to the other.
    setTimeout(onChange, 400);
  });
  for (const node of [document.documentElement, document.body]) watcher.observe(node, { attributes: true });
  signal.addEventListener("abort", () => watcher.disconnect());
};

/**
 * Gives the keyboard back to the page after a click in the frame, so that the keys still show the next slide. Tab still moves into the frame.
 * @param {HTMLIFrameElement} frame @param {AbortSignal} signal @param {() => boolean} pageNeedsKeys
 */
export const keepKeysInPage = (frame, signal, pageNeedsKeys) => {
  let tabbedAt = 0;
  const onKey = ({ key, timeStamp }) => {
    if (key === "Tab") tabbedAt = timeStamp;
  };
  const onBlur = ({ timeStamp }) => {
    if (!pageNeedsKeys() || timeStamp - tabbedAt < 100) return;
    setTimeout(() => {
      if (document.activeElement === frame) frame.blur();
    });
  };
  addEventListener("keydown", onKey, { signal, capture: true });
  addEventListener("blur", onBlur, { signal });
};
