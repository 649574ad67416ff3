/** The HTML of the figures that the build has drawn, by their `figureKey`. Each page adds its own when it loads: see loader.js. @type {Map<string, string>} */
export const drawn = new Map();
