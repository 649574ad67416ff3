// Collects the files that a teacher drops on the page, and gives them to the unpacker (src/browser/unpacker.rs). The page loads this script when it
// needs it.

/** @typedef {{ place: string, file: File }} Placed */

const WORKER = `addEventListener("message", async ({ data: [script, module, ...given] }) => {
  try {
    const unpacker = await import(script);
    await unpacker.default({ module_or_path: module });
    postMessage(unpacker.unpack(...given));
  } catch (error) {
    postMessage(String(error));
  }
});`;

const pathOf = (thing) => thing.webkitRelativePath?.replace(/^[^/]*\//, "") || thing.name;
const byName = (one, other) => (pathOf(one) < pathOf(other) ? -1 : 1);

/** A file, or all files of a folder in the order of their names. @param {any} thing @param {string} place @returns {Promise<Placed[]>} */
const filesOf = async (thing, place) => {
  try {
    if (thing instanceof File) return [{ place, file: thing }];
    if (thing.isFile) return [{ place, file: await new Promise((done, fail) => thing.file(done, fail)) }];
    const [reader, entries] = [thing.createReader(), []];
    // A browser gives at most 100 entries at once.
    for (let more; (more = await new Promise((done, fail) => reader.readEntries(done, fail))).length > 0;) entries.push(...more);
    const inside = entries.sort(byName).map((entry) => filesOf(entry, place ? `${place}/${entry.name}` : entry.name));
    return (await Promise.all(inside)).flat();
  } catch {
    // One bad file never costs another student the mark. The table lists it as a file that cannot be read.
    return [{ place, file: null }];
  }
};

/**
 * What is in these files and folders, in a code that only the program reads.
 * @param {(File | FileSystemEntry)[]} things
 * @param {{ wasm: string, script: string }} unpacker The URLs of its files.
 * @param {boolean} areTables whether the files are class lists
 * @returns {Promise<Uint8Array>}
 */
export const unpack = async (things, unpacker, areTables) => {
  // The name of one folder for everything says nothing. The names of several can say who the students are.
  const isAll = things.length === 1 && "isDirectory" in things[0] && things[0].isDirectory;
  const files = (await Promise.all(things.sort(byName).map((thing) => filesOf(thing, isAll ? "" : pathOf(thing))))).flat();
  const module = await WebAssembly.compile(await (await fetch(unpacker.wasm)).arrayBuffer());
  const script = URL.createObjectURL(new Blob([WORKER], { type: "text/javascript" }));
  const worker = new Worker(script);
  const given = [globalThis.recraftWords.table, files.map(({ place }) => place), files.map(({ file }) => file), areTables];
  try {
    return await new Promise((done, fail) => {
      worker.addEventListener("message", ({ data }) => (typeof data === "string" ? fail(new Error(data)) : done(data)));
      worker.addEventListener("error", fail);
      worker.postMessage([unpacker.script, module, ...given]);
    });
  } finally {
    worker.terminate();
    URL.revokeObjectURL(script);
  }
};
