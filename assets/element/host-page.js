// What the element must know of the page around it: whether it is dark, and whether its framework has started.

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
export const isDark = (element) => {
  const { color } = getComputedStyle(element);
  const [red, green, blue] =
    color
      .match(/^rgba?\((\d+), (\d+), (\d+)/)
      ?.slice(1)
      .map(Number) ?? painted(color);
  return 0.2126 * red + 0.7152 * green + 0.0722 * blue > 140;
};
