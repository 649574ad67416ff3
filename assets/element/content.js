// Reads what the author has put inside the element: a scenario, or a picture.

/** How a scenario begins. Some pages copy scripts, and lose their type. */
export const SCENARIO = /^\s*recraft scenario\b/;
/** What authors do not put inside a figure, but what follows it on a page. */
const PAGE = "recraft-lab, h1, h2, main, nav, footer, script[src], p ~ p ~ p";

const isScenario = (node) => node?.localName === "script" && (node.type === "text/recraft" || (!node.src && SCENARIO.test(node.textContent)));

/**
 * The scenario inside the element, or `null`. Some Markdown tools put each line into its own paragraph, so it can also follow the element's paragraph.
 * @param {HTMLElement} element
 */
export const scenarioInside = (element) => {
  const next = (element.closest("p") ?? element).nextElementSibling;
  return [...element.children].find(isScenario) ?? (isScenario(next) ? next : null);
};

/** Whether the author has put a picture or a text inside. @param {HTMLElement} element @param {HTMLIFrameElement} [frame] */
export const hasPicture = (element, frame) =>
  [...element.children].some((child) => child !== frame && child.slot !== "steps" && child.localName !== "script");

/** Moves the rest of the page out of the element. It is inside after <recraft-lab … />, because HTML tags cannot close themselves. */
export const releasePage = (element) => {
  if (element.nextSibling || !element.querySelector(PAGE)) return;
  element.after(...[...element.childNodes].filter((node) => !isScenario(node)));
  console.error(
    "recraft-lab: This tag is not closed, so the rest of the page was inside it. Write <recraft-lab …></recraft-lab> instead of <recraft-lab … />.",
    element,
  );
};

/** Reports changes of the content, because a scenario can arrive after its element, and frameworks change it. */
export const watchContent = (element, signal, onChange) => {
  const watcher = new MutationObserver(onChange);
  watcher.observe(element, { childList: true, characterData: true, subtree: true });
  watcher.observe((element.closest("p") ?? element).parentNode, { childList: true });
  signal.addEventListener("abort", () => watcher.disconnect());
};
