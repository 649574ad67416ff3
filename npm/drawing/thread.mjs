// The thread in which the lab's program draws. drawer.mjs starts it, and waits for each answer.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { workerData } from "node:worker_threads";

/** @type {{ page: string, port: import("node:worker_threads").MessagePort, answered: Int32Array }} */
const { page, port, answered } = workerData;

/** @param {string} name */
const read = (name) => readFileSync(join(page, name));

const start = async () => {
  // In a copy of the lab, no package.json says that this file is a module. A data address is always one.
  const program = await import(`data:text/javascript;base64,${read("many_runs.js").toString("base64")}`);
  program.initSync({ module: read("many_runs_bg.wasm") });
  return program;
};

let program;
let spoken = "";
let library = "";

/** @param {{ request: string, words: { file: string, lessons: string } }} message @returns {Promise<string>} */
const draw = async ({ request, words }) => {
  program ??= await start();
  if (words.file !== spoken) {
    const [table, scenarios] = read(words.file).toString().split("\u001d");
    program.speak(table);
    library = scenarios + read(words.lessons).toString();
    spoken = words.file;
  }
  return program.figure(request, library);
};

port.on("message", async (message) => {
  try {
    port.postMessage({ answer: await draw(message) });
  } catch (error) {
    port.postMessage({ failure: String(error) });
  }
  Atomics.store(answered, 0, 1);
  Atomics.notify(answered, 0);
});
