// Tells the element where a site keeps the simulator. assets/element/simulator.js reads the setting, and so does recraft_mkdocs.py.

/** @typedef {string | false} Simulator The URL of a hosted lab, or `false` for a site that has only films. */

const SETTING = 'globalThis[Symbol.for("recraft-lab simulator")] = ';

/** Checks an author's option, and returns the URL of the lab's folder. @param {unknown} option @returns {Simulator | undefined} */
export const readSimulator = (option) => {
  if (option === undefined) return undefined;
  if (option === false) return false;
  if (typeof option !== "string" || !/^(https?:\/\/|\/)[^?#\s]*$/.test(option) || !URL.canParse(option, "https://site.example")) {
    throw new Error(`the simulator cannot be at “${option}”. Give the URL of a hosted lab, such as https://lab.example/ or /lab/`);
  }
  const folder = option.replace(/\/(index|embed)\.html$/, "/");
  if (/\.(html|js)$/.test(folder)) throw new Error(`“${option}” is a file. Give the URL of the folder that contains the simulator's embed.html`);
  return folder.endsWith("/") ? folder : `${folder}/`;
};

/** The line of JavaScript that must run before the element's script. @param {Simulator} simulator */
export const simulatorSetting = (simulator) => `${SETTING}${JSON.stringify(simulator)};\n`;

/** The setting in the first line of a script, if there is one. @param {string} script @returns {Simulator | undefined} */
export const simulatorIn = (script) => {
  if (!script.startsWith(SETTING)) return undefined;
  return JSON.parse(script.slice(SETTING.length, script.search(/;\r?\n/)));
};
