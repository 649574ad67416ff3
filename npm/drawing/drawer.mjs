// Draws figures with the lab's own program. The packages also have this folder inside the page, where the hook for MkDocs finds it.
//
// The program runs in a thread, and the caller waits for it. So Markdown tools that cannot wait for a promise can draw, too. And a program that
// has failed or does not end can be replaced.
import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { MessageChannel, receiveMessageOnPort, Worker } from "node:worker_threads";

/**
 * @typedef {Record<string, string>} Attributes
 * @typedef {string | { tag: string, attributes: Attributes, children: Content[] }} Content
 * @typedef {{ line: number, column: number, text: string }} Warning The line counts in the scenario. Line 0 means the options.
 * @typedef {object} Figure
 * @property {Attributes} attributes
 * @property {Content[]} children
 * @property {string} html The whole element, on one line.
 * @property {Record<string, string>} files The film. The names are hashes of the content.
 * @property {Warning[]} warnings
 * @property {string | null} note Why a correct figure has no film.
 */

const PATIENCE_S = 120;
// These codes mean Traditional Chinese, but the lab's `zh` is Simplified.
const TRADITIONAL = /^zh-(hant|tw|hk|mo)\b/;

/**
 * The language of the lab for a code such as es-MX. assets/words.js chooses in the same way.
 * @param {string | undefined} asked @param {string[]} languages
 */
export const servedLanguage = (asked, languages) => {
  const code = (asked ?? "").toLowerCase().replaceAll("_", "-");
  const parts = code.split("-");
  for (; parts.length > 0; parts.pop()) {
    const name = parts.join("-");
    if (name === "zh" && TRADITIONAL.test(code)) break;
    const known = languages.find((own) => own.toLowerCase() === name);
    if (known) return known;
  }
  return "en";
};

/** The element without a film, on one line. @param {Attributes} attributes */
export const plainElement = (attributes) => {
  const escaped = (value) => value.replace(/[&<>"\r\n]/g, (sign) => `&#${sign.charCodeAt(0)};`);
  const written = Object.entries(attributes).map(([name, value]) => ` ${name}="${escaped(value)}"`);
  return `<recraft-lab${written.join("")}></recraft-lab>`;
};

export const EARLY_END = "this film ends at a question, challenge, task or side road";

/** Whether the JSON in a film has a stop from which only the simulator can continue. @param {Figure["files"]} files */
export const endsEarly = (files) => Object.values(files).some((svg) => /needsProgram("|&quot;):/.test(svg));

/** What the author must know about a figure if the site has no simulator. @param {Figure} figure @returns {Warning[]} */
const warningsWithoutSimulator = ({ note, files }) => {
  /** @param {string} problem */
  const warning = (problem) => ({
    line: 0,
    column: 0,
    text: `${problem}, and the site has no simulator. Change the block, or set the option \`simulator\``,
  });
  if (note) return [warning(note)];
  return endsEarly(files) ? [warning(EARLY_END)] : [];
};

export class Drawer {
  #page;
  #patienceS;
  #fingerprint = "";
  /** @type {Record<string, { file: string, lessons: string }>} */
  #words;
  /** @type {{ worker: Worker, port: import("node:worker_threads").MessagePort, answered: Int32Array } | null} */
  #thread = null;

  /** @param {string} page The folder of the built page. @param {number} patienceS How long one figure may take. */
  constructor(page, patienceS = PATIENCE_S) {
    this.#page = page;
    this.#patienceS = patienceS;
    this.#words = JSON.parse(readFileSync(join(page, "words/languages.json"), "utf8"));
  }

  get languages() {
    return Object.keys(this.#words);
  }

  /** A text that is different for each build of the lab. With it, the cache of a site does not keep the films of an earlier build. */
  fingerprint() {
    if (!this.#fingerprint) {
      const hash = createHash("sha256");
      hash.update(readFileSync(join(this.#page, "many_runs_bg.wasm")));
      hash.update(JSON.stringify(this.#words));
      this.#fingerprint = hash.digest("hex").slice(0, 16);
    }
    return this.#fingerprint;
  }

  /**
   * Draws a figure. If this fails, the figure has a warning and no film.
   * @param {Attributes} attributes
   * @param {{ address: string, lang?: string, hasSimulator?: boolean }} site The URL of the folder of the films, and the language of the page.
   * @returns {Figure}
   */
  draw(attributes, { address, lang, hasSimulator = true }) {
    const words = this.#words[servedLanguage(attributes.lang || lang, this.languages)];
    const folder = address === "" || address.endsWith("/") ? address : `${address}/`;
    try {
      const figure = JSON.parse(this.#ask({ request: JSON.stringify({ attributes, address: folder }), words }));
      if (!hasSimulator) figure.warnings.push(...warningsWithoutSimulator(figure));
      return figure;
    } catch (error) {
      // After a failure, the memory of the program can be in any state.
      this.#thread?.worker.terminate();
      this.#thread = null;
      const text = `The film cannot be drawn (${error.message}). The figure loads the whole lab instead.`;
      return { attributes, children: [], html: plainElement(attributes), files: {}, warnings: [{ line: 0, column: 0, text }], note: null };
    }
  }

  /** @param {object} message @returns {string} */
  #ask(message) {
    this.#thread ??= this.#start();
    const { port, answered } = this.#thread;
    Atomics.store(answered, 0, 0);
    port.postMessage(message);
    const deadline = Date.now() + this.#patienceS * 1000;
    // The signal for the last answer can come late, and end a wait too early.
    while (Atomics.load(answered, 0) === 0) {
      if (Atomics.wait(answered, 0, 0, deadline - Date.now()) === "timed-out") throw new Error(`it takes more than ${this.#patienceS} s`);
    }
    const { answer, failure } = receiveMessageOnPort(port).message;
    if (failure) throw new Error(failure);
    return answer;
  }

  #start() {
    const { port1, port2 } = new MessageChannel();
    const answered = new Int32Array(new SharedArrayBuffer(4));
    const script = join(dirname(fileURLToPath(import.meta.url)), "thread.mjs");
    // Some options of the site's Node, such as --input-type, do not work in a thread.
    const worker = new Worker(script, { workerData: { page: this.#page, port: port2, answered }, transferList: [port2], execArgv: [] });
    // The figure already has its warning. Without a listener, the error would stop the build.
    worker.on("error", () => {});
    worker.unref();
    return { worker, port: port1, answered };
  }
}
