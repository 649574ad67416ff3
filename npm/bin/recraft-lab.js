#!/usr/bin/env node
// The command `recraft-lab`. This file reads its words, and ../commands does the work.
//
// It uses only what Node brings: a site that shows figures installs this package, too, and needs no other one for them.
import { readFileSync } from "node:fs";
import { parseArgs } from "node:util";
import { copy } from "../commands/copy.js";
import { film } from "../commands/film.js";
import { hugo } from "../commands/hugo.js";
import { fail } from "../commands/messages.js";
import { serve } from "../commands/serve.js";

const HELP = `Watch, control, break and understand Raft and ReCraft.

recraft-lab                 serve the lab on this computer, and open it in the browser
  --port N          use this port (default: the first free one from 8080)
  --host NAME       listen at this address (default: 127.0.0.1, only this computer). 0.0.0.0 means every network
  --no-open         do not open the browser

recraft-lab copy FOLDER     copy the lab into a folder of your site, such as static/lab
  --figures         copy only what figures need: their script and the simulator
  --films           copy only what films need, without the simulator
  --simulator URL   with --films: load the simulator from the lab at this URL
  --force           copy into a folder that contains other files, without replacing them

recraft-lab film FILE       draw a scenario as a film, and print the element for your page. FILE can be a name from the library
  --size SIZE       small, medium (default) or large
  --step N          begin with this caption
  --layout LAYOUT   ring or logs (default: as the scenario says)
  --theme THEME     light, dark or system (default: the colours of your page)
  --lang CODE       en (default), es or zh
  --title TEXT      the name of the figure for screen readers
  --folder FOLDER   write the film into this folder (default: films)
  --address URL     the URL of this folder in your page (default: the folder)

recraft-lab hugo [FOLDER…]  prepare the Hugo site in this folder, and draw the code blocks in FOLDER (default: content)

  --version         print the version
  --help            print this text
`;
const SEE_HELP = "`recraft-lab --help` shows what you can write";
const HERE = "127.0.0.1";
const TEXT = /** @type {const} */ ({ type: "string" });
const FLAG = /** @type {const} */ ({ type: "boolean" });
const OPTIONS = {
  serve: { port: TEXT, host: TEXT, "no-open": FLAG },
  copy: { figures: FLAG, films: FLAG, simulator: TEXT, force: FLAG },
  film: { size: TEXT, step: TEXT, layout: TEXT, theme: TEXT, lang: TEXT, title: TEXT, folder: TEXT, address: TEXT },
};

/** @returns {{ values: Record<string, any>, positionals: string[] }} */
const read = () => {
  try {
    return parseArgs({
      options: { ...OPTIONS.serve, ...OPTIONS.copy, ...OPTIONS.film, version: FLAG, help: { type: "boolean", short: "h" } },
      allowPositionals: true,
    });
  } catch (error) {
    return fail(`${error.message}. \`recraft-lab --help\` lists the options`);
  }
};

const { values, positionals } = read();
const [command, ...words] = positionals;

/** Fails if the command has an option of another command, or too many words. @param {object} options @param {number} wordsMax */
const allow = (options, wordsMax) => {
  const other = Object.keys(values).find((name) => !(name in options));
  if (other) fail(`this command has no option --${other}. ${SEE_HELP}`);
  if (words.length > wordsMax) fail(`there are too many words. ${SEE_HELP}`);
};

const run = () => {
  if (values.help) {
    console.log(HELP);
  } else if (values.version) {
    console.log(JSON.parse(readFileSync(new URL("../package.json", import.meta.url), "utf8")).version);
  } else if (command === undefined) {
    allow(OPTIONS.serve, 0);
    serve(values.port, values.host ?? HERE, !values["no-open"]);
  } else if (command === "copy") {
    allow(OPTIONS.copy, 1);
    copy(words[0], values);
  } else if (command === "film") {
    allow(OPTIONS.film, 1);
    film(words[0], values);
  } else if (command === "hugo") {
    allow({}, Infinity);
    hugo(words);
  } else {
    fail(`there is no command “${command}”. ${SEE_HELP}`);
  }
};

try {
  run();
} catch (error) {
  // Other errors are faults of this program, and keep their trace.
  if (!error.syscall) throw error;
  fail(`a file cannot be read or written (${error.message}). Check its name, and your permission to use it`);
}
