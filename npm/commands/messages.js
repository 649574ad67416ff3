// What the commands say beside their results.
import process from "node:process";

/** @param {string} message */
export const warn = (message) => console.error(`recraft-lab: ${message}`);

/** Ends the program: says what is wrong, and what to do. @param {string} message @returns {never} */
export const fail = (message) => {
  warn(message);
  process.exit(2);
};
