// Keeps the copy of the lab in a Hugo site up to date. The command runs after each change of a block, and the author can have changed a file of
// the copy, such as index.html. So it notes what it has written, and loses nothing else.
import { createHash } from "node:crypto";
import { existsSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { filesForFilms, filesOfLab, hasWholeLab, ONLY_FOR_MKDOCS, simulatorOfCopy } from "../commands/copy.js";
import { warn } from "../commands/messages.js";
import { filesIn, PAGE, writeIfChanged } from "../draw.js";

export const LAB = "static/lab";
const CHECKSUMS = "assets/recraft/lab-checksums.json";
/** Hugo does not publish this folder. */
const REPLACED = "assets/recraft/replaced";
/** The program and the texts of the lab. They have other names in each version. */
const NAMED_BY_HASH = /^(recraft-lab|words\/[\w-]+)-[0-9a-f]{12,16}(\.js|_bg\.wasm|\.txt)$/;

/** @param {string | Buffer} content */
const checksum = (content) => createHash("sha256").update(content).digest("hex").slice(0, 16);

/** What the command has written the last time, by path. @returns {Record<string, string>} */
const readChecksums = () => {
  try {
    return JSON.parse(readFileSync(CHECKSUMS, "utf8"));
  } catch {
    // The command runs for the first time, or a merge has broken the file.
    return {};
  }
};

/** The programs and texts that this version of the lab does not have. */
const filesOfOtherVersions = () => {
  if (!existsSync(LAB)) return [];
  const names = filesIn(LAB).map((path) => path.replaceAll("\\", "/"));
  return names.filter((name) => NAMED_BY_HASH.test(name) && !existsSync(join(PAGE, name)));
};

/** The files for MkDocs that an earlier `copy` has put here. Hugo would publish them. */
const filesForMkdocs = () => filesIn(LAB).filter((path) => ONLY_FOR_MKDOCS.test(path) && existsSync(join(PAGE, path)));

/** The files for the kind of copy that the site already has. By default, it gets one for figures. */
const filesOfCopy = () => {
  const simulator = simulatorOfCopy(LAB);
  return simulator === undefined ? filesOfLab({ figures: !hasWholeLab(LAB) }) : filesForFilms(simulator);
};

export const updateLab = () => {
  const earlier = readChecksums();
  /** @type {Record<string, string>} */
  const checksums = {};
  /** @type {string[]} */
  const replaced = [];
  /** @param {string} name */
  const keepIfChanged = (name) => {
    const present = readFileSync(join(LAB, name));
    if ([earlier[name], checksums[name]].includes(checksum(present))) return;
    writeIfChanged(join(REPLACED, checksum(present), name), present);
    replaced.push(name);
  };
  const outdated = filesOfOtherVersions();
  // Someone has copied another version over ours. Its pages ask for its own program, so they cannot stay.
  const isMixed = outdated.some((name) => !earlier[name]);
  for (const { path, content } of filesOfCopy()) {
    if (ONLY_FOR_MKDOCS.test(path)) continue;
    const name = path.replaceAll("\\", "/");
    const file = join(LAB, path);
    checksums[name] = checksum(content);
    if (existsSync(file)) {
      // The lab has nothing new here, so a change of the author stays.
      if (earlier[name] === checksums[name] && !isMixed) continue;
      keepIfChanged(name);
    }
    writeIfChanged(file, content);
  }
  // Each update would add some megabytes to the site.
  for (const name of outdated) {
    // A compiled program is large, and holds no work of the author.
    if (!name.endsWith(".wasm")) keepIfChanged(name);
    rmSync(join(LAB, name));
  }
  for (const path of filesForMkdocs()) {
    if (!readFileSync(join(LAB, path)).equals(readFileSync(join(PAGE, path)))) keepIfChanged(path);
    rmSync(join(LAB, path));
  }
  writeIfChanged(CHECKSUMS, `${JSON.stringify(checksums, null, 2)}\n`);
  if (replaced.length > 0) warn(`these files in ${LAB} were replaced, and their old content is in ${REPLACED}: ${replaced.join(", ")}`);
};
