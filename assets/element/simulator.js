// Where a site keeps the simulator, if it is not next to the script. npm/simulator.js writes this setting.

const SIMULATOR = Symbol.for("recraft-lab simulator");

/** The lab's translations load with the simulator, so they cannot provide this sentence. */
const NO_SIMULATOR = {
  en: "This part needs the simulator, which this site does not include.",
  es: "Esta parte necesita el simulador, que este sitio no incluye.",
  zh: "此部分需要模拟器，但本站未提供。",
};

/** The URL of the simulator's folder. It is `false` if the site has only films, and `undefined` by default. @returns {string | false | undefined} */
export const siteSimulator = () => globalThis[SIMULATOR];

/** @param {HTMLElement} element */
export const hasSimulator = (element) => element.hasAttribute("src") || siteSimulator() !== false;

/** What a reader sees instead of the simulator. @param {string} language A code such as es-MX. @returns {string} */
export const noSimulatorText = (language) => NO_SIMULATOR[language.slice(0, 2).toLowerCase()] ?? NO_SIMULATOR.en;

/** What the author and the page's scripts are told. */
export const noSimulatorError = () => {
  const message = "This figure needs the simulator, but the site has only films. Set the option `simulator` to the URL of a hosted lab.";
  return Object.assign(new Error(message), { code: "frame" });
};
