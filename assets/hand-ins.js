// Unpacks what a teacher drops on the page: folders, zips, documents and mails. The page loads this script when it needs it.
// It follows `crates/marks/src/containers.rs`, whose libraries would be too large for the page. Only the program looks for the codes.

/**
 * What the program gets: the text of a file, or why it has none. The parts of a document or a mail stand between `begin` and `end`.
 * @typedef {["text" | "problem" | "begin" | "end", place: string, sender: string, text: string]} Piece
 * @typedef {{ place: string, sender: string, depth: number }} Origin
 */

const BYTES_MAX = 32e6;
const UNPACKED_MAX = 300e6;
const DEPTH_MAX = 4;
const MEDIA = /\.(png|jpe?g|gif|heic|webp|bmp|tiff?|mp[34]|mov|webm|avi|mkv|m4a)$/i;
const OF_SYSTEM = /(^|[/\\])(\.[^/\\]*|Thumbs\.db|desktop\.ini)$|__MACOSX/;

/** @param {Blob} blob */
const view = async (blob) => new DataView(await blob.arrayBuffer());

/** UTF-16 as Windows writes it, UTF-8, or the code of old versions of Excel. @param {ArrayBuffer} buffer */
const decode = (buffer) => {
  const [first, second] = new Uint8Array(buffer);
  const isLittle = (first === 0xff && second === 0xfe) || second === 0;
  const isBig = (first === 0xfe && second === 0xff) || first === 0;
  try {
    return new TextDecoder(isLittle ? "utf-16le" : isBig ? "utf-16be" : "utf-8", { fatal: true }).decode(buffer);
  } catch {
    return new TextDecoder("latin1").decode(buffer);
  }
};

/** The files of a zip, from its directory. Only what is needed is read from the disk. @param {Blob} zip */
const directory = async (zip) => {
  const tail = await view(zip.slice(-66_000));
  let end = tail.byteLength - 22;
  while (tail.getUint32(end, true) !== 0x06054b50) end--;
  let start = tail.getUint32(end + 16, true);
  // Zip64 has its own end, which the record before this one names.
  if (start === 0xffffffff) {
    const at = Number(tail.getBigUint64(end - 12, true));
    start = Number((await view(zip.slice(at + 48, at + 56))).getBigUint64(0, true));
  }
  const list = await view(zip.slice(start));
  const [short, long] = [(at) => list.getUint16(at, true), (at) => list.getUint32(at, true)];
  const files = [];
  for (let at = 0; long(at) === 0x02014b50; at += 46 + short(at + 28) + short(at + 30) + short(at + 32)) {
    let more = at + 46 + short(at + 28);
    const name = decode(list.buffer.slice(at + 46, more));
    // In Zip64, the numbers that are too large for their fields follow each other in the extra field 1.
    const moreEnd = more + short(at + 30);
    while (more < moreEnd && short(more) !== 1) more += 4 + short(more + 2);
    more -= 4;
    const [, size, head] = [24, 20, 42].map((field) =>
      long(at + field) === 0xffffffff ? Number(list.getBigUint64((more += 8), true)) : long(at + field),
    );
    files.push({ name, size, head, isLocked: short(at + 8) & 1, method: short(at + 10) });
  }
  return files;
};

/** A file in a zip. It is cut off after it has passed the limit. @param {Blob} zip */
const unzip = async (zip, { size, head, isLocked, method }) => {
  if (isLocked) throw new Error("Password required to decrypt file");
  if (method !== 0 && method !== 8) throw new Error("Compression method not supported");
  const local = await view(zip.slice(head, head + 30));
  const start = head + 30 + local.getUint16(26, true) + local.getUint16(28, true);
  const packed = zip.slice(start, start + size);
  if (method === 0) return packed;
  const reader = packed.stream().pipeThrough(new DecompressionStream("deflate-raw")).getReader();
  const chunks = [];
  for (let bytes = 0, next; bytes <= BYTES_MAX && !(next = await reader.read()).done; bytes += next.value.length) chunks.push(next.value);
  await reader.cancel();
  return new Blob(chunks);
};

/** The head of a mail or of one of its parts, and its body. @param {string} text */
const split = (text) => {
  const end = text.search(/(^|\n)\r?\n/);
  const head = text.slice(0, Math.max(0, end)).replace(/\r?\n[ \t]/g, " ");
  return { field: (name) => new RegExp(`^${name}:(.*)`, "im").exec(head)?.[1] ?? "", body: text.slice(end + 1).trimStart() };
};

/** The texts and attachments of a mail. @param {string} text @returns {Blob[]} */
const partsOf = (text) => {
  const { field, body } = split(text);
  const [, quoted, bare] = /boundary=(?:"([^"]+)"|([^\s;]+))/i.exec(field("Content-Type")) ?? [];
  if (quoted ?? bare) {
    const parts = body.split(`--${quoted ?? bare}`).slice(1);
    return parts.flatMap((part) => partsOf(part.slice(part.indexOf("\n") + 1)));
  }
  const coding = field("Content-Transfer-Encoding");
  const bytes = (letters) => [new Blob([Uint8Array.from(letters, (letter) => letter.charCodeAt(0))])];
  if (/base64/i.test(coding)) return bytes(atob(body.replace(/[^A-Za-z0-9+/]/g, "")));
  if (!/quoted-printable/i.test(coding)) return [new Blob([body])];
  return bytes(body.replace(/=(?:\r?\n|([0-9A-F]{2}))/gi, (_, code) => (code ? String.fromCharCode(parseInt(code, 16)) : "")));
};

class Unpacker {
  /** @type {Piece[]} */
  pieces = [];
  unpacked = 0;

  /** @param {(text: string, values?: Record<string, unknown>) => string} t */
  constructor(t) {
    this.t = t;
  }

  /** @param {Piece[0]} kind @param {Origin} origin */
  add(kind, { place, sender }, text = "") {
    this.pieces.push([kind, place, sender, text]);
  }

  /** One bad file never costs another student the mark. @param {Origin} origin @param {() => Promise<unknown>} read */
  async attempt(origin, read) {
    const { t } = this;
    await read().catch((error) => this.add("problem", origin, t("This file cannot be read: {error}.", { error: error.message })));
  }

  /** The parts of one document or mail. @param {Origin} origin @param {Blob[]} parts */
  async parts(origin, parts) {
    this.add("begin", origin);
    for (const part of parts) await this.attempt(origin, () => this.file({ ...origin, depth: origin.depth + 1 }, part));
    this.add("end", origin);
  }

  /** @param {Origin} origin @param {Blob} blob */
  async file(origin, blob) {
    const { t } = this;
    if (OF_SYSTEM.test(origin.place)) return;
    if (MEDIA.test(origin.place)) return this.add("text", origin);
    if ((await blob.slice(0, 4).text()) === "PK\x03\x04") return this.zip(origin, blob);
    if (blob.size > BYTES_MAX) {
      return this.add("problem", origin, t("This file has more than {limit} MB, so it was not read.", { limit: BYTES_MAX / 1e6 }));
    }
    const text = decode(await blob.arrayBuffer());
    const head = text.slice(0, 4096);
    const isMail = /^From/im.test(head) && /^(MIME-Version|Content-Type):/im.test(head) && origin.depth < DEPTH_MAX;
    if (!isMail) return this.add("text", origin, text);
    const mails = text.startsWith("From ") ? text.split(/^From .*\r?\n/m).slice(1) : [text];
    for (const [number, mail] of mails.entries()) {
      const place = mails.length === 1 ? origin.place : t("{place}, mail {number}", { place: origin.place, number: number + 1 });
      const from = split(mail).field("From");
      const sender = (/<([^<>]*)>/.exec(from)?.[1] ?? from).trim();
      await this.attempt({ ...origin, place }, async () => this.parts({ ...origin, place, sender }, partsOf(mail)));
    }
  }

  /** @param {Origin} origin @param {Blob} zip */
  async zip(origin, zip) {
    const { t } = this;
    if (origin.depth >= DEPTH_MAX) return this.add("problem", origin, t("This zip is inside too many others. Unpack the outer ones."));
    const files = await directory(zip).catch(() => Promise.reject(new Error("invalid Zip archive")));
    const isDocument = files.some(({ name }) => name === "[Content_Types].xml" || name === "mimetype");
    const parts = [];
    for (const file of files.filter(({ name }) => !name.endsWith("/") && !OF_SYSTEM.test(name))) {
      const inner = isDocument ? origin : { ...origin, place: `${origin.place}/${file.name}`, depth: origin.depth + 1 };
      if (this.unpacked > UNPACKED_MAX) {
        const why = t("All zips together have more than {limit} MB. Unpack this one, and use its folder.", { limit: UNPACKED_MAX / 1e6 });
        return this.add("problem", origin, why);
      }
      try {
        const blob = MEDIA.test(file.name) ? new Blob() : await unzip(zip, file);
        this.unpacked += blob.size;
        if (isDocument) parts.push(blob);
        else await this.file(inner, blob);
      } catch (error) {
        this.add("problem", inner, t("This file in a zip cannot be unpacked: {why}. Unpack the zip yourself.", { why: error.message }));
      }
    }
    if (isDocument) await this.parts(origin, parts);
  }

  /** A file, or a folder with all its files in the order of their names. @param {any} thing @param {string} place */
  async thing(thing, place) {
    const origin = { place, sender: "", depth: 0 };
    await this.attempt(origin, async () => {
      if (thing instanceof File) return this.file(origin, thing);
      if (thing.isFile) return this.file(origin, await new Promise((done, fail) => thing.file(done, fail)));
      const [reader, entries] = [thing.createReader(), []];
      // A browser gives at most 100 entries at once.
      for (let more; (more = await new Promise((done, fail) => reader.readEntries(done, fail))).length > 0;) entries.push(...more);
      for (const entry of entries.sort(byName)) await this.thing(entry, place ? `${place}/${entry.name}` : entry.name);
    });
  }
}

const pathOf = (thing) => thing.webkitRelativePath?.replace(/^[^/]*\//, "") || thing.name;
const byName = (one, other) => (pathOf(one) < pathOf(other) ? -1 : 1);

/**
 * @param {(File | FileSystemEntry)[]} things
 * @param {(text: string, values?: Record<string, unknown>) => string} t
 */
export const unpack = async (things, t) => {
  const unpacker = new Unpacker(t);
  for (const thing of things.sort(byName)) {
    // The name of one folder for everything says nothing. The names of several can say who the students are.
    const isAll = things.length === 1 && "isDirectory" in thing && thing.isDirectory;
    await unpacker.thing(thing, isAll ? "" : pathOf(thing));
  }
  return unpacker.pieces;
};
