// `recraft-lab copy FOLDER` puts the lab into a site.
import { existsSync, readdirSync, readFileSync, realpathSync } from "node:fs";
import { dirname, join, relative, resolve, sep } from "node:path";
import { filesIn, hasContent, PAGE, writeIfChanged } from "../draw.js";
import { readSimulator, simulatorIn, simulatorSetting } from "../simulator.js";
import { fail } from "./messages.js";

const SCRIPT = "recraft-lab.js";
const MKDOCS_HOOK = "recraft_mkdocs.py";
const NEXT_STEP = `Load ${SCRIPT} from there, and draw a figure with the command \`film\`.`;
export const ONLY_FOR_MKDOCS = /^(recraft_mkdocs\.py$|drawing[/\\])/;
const HUGO_SETTINGS = /^(config|(hugo|config)\.(toml|ya?ml|json))$/;

/** What only the lab as a site of its own needs: the pictures that it shows while it loads, the essay, and the files for an installed app. */
const NOT_FOR_FIGURES = /^(posters|films)[/\\]|^how-a-cluster-splits|^(preview\.png|manifest\.webmanifest|recraft-lab\.d\.ts)$/;

/** The lab must not ask for the files that are left out. @param {string} html @param {boolean} hasPosters */
const withoutOtherFiles = (html, hasPosters) =>
  html
    .replace(hasPosters ? / data-films="[^"]*"/g : / data-(posters|films)="[^"]*"/g, "")
    .replace(/<link rel="manifest"[^>]*>|<meta property="og:image[^>]*>/g, "")
    .replace("</head>", "<style>.path-essay{display:none}</style></head>");

/** The whole lab asks for its service worker. This one stores nothing, and removes what an earlier one has stored. */
export const NO_SERVICE_WORKER = new URL("../offline-removal.js", import.meta.url);

/** A file of the lab, as a copy for figures has it. @param {string} path @param {boolean} hasPosters */
const forFigures = (path, hasPosters) => {
  if (path === "offline.js") return readFileSync(NO_SERVICE_WORKER);
  if (path.endsWith(".html")) return withoutOtherFiles(readFileSync(join(PAGE, path), "utf8"), hasPosters);
  return readFileSync(join(PAGE, path));
};

/** Whether the lab would be mixed with other files. Files of an earlier version may be replaced. @param {string} folder */
export const hasOtherFiles = (folder) => existsSync(folder) && readdirSync(folder).length > 0 && !existsSync(join(folder, SCRIPT));

/** Whether a folder has a copy of the whole lab, and not only one for figures. @param {string} folder */
export const hasWholeLab = (folder) => existsSync(join(folder, "manifest.webmanifest"));

/** Whether a folder has the settings of a Hugo site. @param {string} folder */
export const isHugoSite = (folder) => existsSync(folder) && readdirSync(folder).some((name) => HUGO_SETTINGS.test(name));

/** Whether Hugo publishes this folder: it is in the `static` folder of a Hugo site. @param {string} folder */
const isPublishedByHugo = (folder) => {
  for (let site = resolve(folder); site !== dirname(site); site = dirname(site)) {
    if (relative(site, folder).split(sep)[0] === "static" && isHugoSite(site)) return true;
  }
  return false;
};

/** Whether an earlier copy of the lab can have written this file. The folder may also have only the script. @param {string} folder @param {string} path */
const isOfEarlierCopy = (folder, path) => {
  if (!existsSync(join(folder, SCRIPT))) return false;
  // The site can have got a first page of its own since then.
  if (path === "index.html") return readFileSync(join(folder, path), "utf8").includes('src="./boot.js"');
  return existsSync(join(folder, "boot.js")) || [SCRIPT, MKDOCS_HOOK].includes(path);
};

/** Writes nothing if that would replace a file of the site itself, such as its index.html. @param {string} folder @param {{ path: string, content: string | Buffer }[]} all */
const writeCopy = (folder, all) => {
  const isForHugo = isPublishedByHugo(folder);
  const files = all.filter(({ path }) => !isForHugo || !ONLY_FOR_MKDOCS.test(path));
  for (const { path, content } of files) {
    const file = join(folder, path);
    if (existsSync(file) && !isOfEarlierCopy(folder, path) && !hasContent(file, content)) {
      fail(`${file} is not from the lab, so it is not replaced. Choose another folder, such as ${join(folder, "lab")}`);
    }
  }
  for (const { path, content } of files) writeIfChanged(join(folder, path), content);
};

/** The simulator of a copy for films. Other folders give `undefined`. @param {string} folder */
export const simulatorOfCopy = (folder) => {
  const script = join(folder, SCRIPT);
  return existsSync(script) ? simulatorIn(readFileSync(script, "utf8")) : undefined;
};

/** @param {string} path */
const unchanged = (path) => ({ path, content: readFileSync(join(PAGE, path)) });

/**
 * The files of the whole lab, or only those that figures need. `posters` keeps the first pictures of the built-in scenarios.
 * @param {{ figures?: boolean, posters?: boolean }} options
 */
export const filesOfLab = ({ figures, posters = false }) => {
  if (!figures) return filesIn(PAGE).map(unchanged);
  const paths = filesIn(PAGE).filter((path) => !NOT_FOR_FIGURES.test(path) || (posters && path.startsWith("posters")));
  return paths.map((path) => ({ path, content: forFigures(path, posters) }));
};

/** The files of a copy for films. @param {import("../simulator.js").Simulator} simulator */
export const filesForFilms = (simulator) => [
  { path: SCRIPT, content: simulatorSetting(simulator) + readFileSync(join(PAGE, SCRIPT), "utf8") },
  ...[MKDOCS_HOOK, "LICENSE-MIT", "LICENSE-APACHE"].map(unchanged),
];

/** @param {string} folder @param {string | undefined} url */
const copyForFilms = (folder, url) => {
  // The author may have changed files of that copy, so this command does not delete them.
  if (existsSync(join(folder, "embed.html"))) fail(`${folder} contains the simulator. Delete the folder first, or choose another one`);
  let simulator;
  try {
    simulator = readSimulator(url ?? false);
  } catch (error) {
    fail(error.message);
  }
  writeCopy(folder, filesForFilms(simulator));
  console.log(`The script for films is in ${folder}. ${NEXT_STEP}`);
  if (simulator) console.log(`The simulator loads from ${simulator}`);
  else console.log("There is no simulator, so readers cannot change a run. To offer one, add --simulator URL.");
};

/** @param {string | undefined} folder @param {{ figures?: boolean, films?: boolean, simulator?: string, force?: boolean }} options */
export const copy = (folder, { figures, films, simulator, force }) => {
  if (!folder) fail("name the folder of your site, such as: recraft-lab copy static/lab");
  if (figures && films) fail("--figures includes the simulator, and --films leaves it out. Choose one of them");
  if (simulator !== undefined && !films) fail("--simulator is for a copy without its own simulator. Add --films");
  if (existsSync(folder) && realpathSync(folder) === realpathSync(PAGE)) fail(`${folder} is the package's own lab. Name a folder of your site`);
  if (hasOtherFiles(folder) && !force) fail(`${folder} contains other files. Choose an empty folder, or add --force`);
  if (films) return copyForFilms(folder, simulator);
  writeCopy(folder, filesOfLab({ figures }));
  console.log(`The lab is in ${folder}. ${NEXT_STEP}`);
};
