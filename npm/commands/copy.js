// `recraft-lab copy FOLDER` puts the lab into a site.
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { filesIn, PAGE, writeIfChanged } from "../draw.js";
import { fail } from "./messages.js";

/** What only the lab as a site of its own needs: the pictures that it shows while it loads, the essay, and the files for an installed app. */
const NOT_FOR_FIGURES = /^(posters|films)[/\\]|^how-a-cluster-splits|^(preview\.png|manifest\.webmanifest|recraft-lab\.d\.ts)$/;

/** The lab must not ask for the files that are left out. @param {string} html */
const withoutOtherFiles = (html) =>
  html
    .replace(/ data-(posters|films)="[^"]*"/g, "")
    .replace(/<link rel="manifest"[^>]*>|<meta property="og:image[^>]*>/g, "")
    .replace("</head>", "<style>.path-essay{display:none}</style></head>");

/** The whole lab asks for its service worker. This one stores nothing for the readers of another site. */
const NO_SERVICE_WORKER = "// This copy of ReCraft Lab is for figures. It keeps no files for use without a network.\n";

/** A file of the lab, as a copy for figures has it. @param {string} path */
const forFigures = (path) => {
  if (path === "offline.js") return NO_SERVICE_WORKER;
  if (path.endsWith(".html")) return withoutOtherFiles(readFileSync(join(PAGE, path), "utf8"));
  return readFileSync(join(PAGE, path));
};

/** Whether the lab would be mixed with other files. Files of an earlier version may be replaced. @param {string} folder */
export const hasOtherFiles = (folder) => existsSync(folder) && readdirSync(folder).length > 0 && !existsSync(join(folder, "recraft-lab.js"));

/** Whether a folder has a copy of the whole lab, and not only one for figures. @param {string} folder */
export const hasWholeLab = (folder) => existsSync(join(folder, "manifest.webmanifest"));

/** The files of the whole lab, or only those that figures need. @param {{ figures?: boolean }} options */
export const filesOfLab = ({ figures }) => {
  if (!figures) return filesIn(PAGE).map((path) => ({ path, content: readFileSync(join(PAGE, path)) }));
  const paths = filesIn(PAGE).filter((path) => !NOT_FOR_FIGURES.test(path));
  return paths.map((path) => ({ path, content: forFigures(path) }));
};

/** @param {string | undefined} folder @param {{ figures?: boolean, force?: boolean }} options */
export const copy = (folder, { figures, force }) => {
  if (!folder) fail("name the folder of your site, such as: recraft-lab copy static/lab");
  if (hasOtherFiles(folder) && !force) fail(`${folder} contains other files. Choose an empty folder, or add --force`);
  for (const { path, content } of filesOfLab({ figures })) writeIfChanged(join(folder, path), content);
  console.log(`The lab is in ${folder}. Load recraft-lab.js from there, and write <recraft-lab scenario="merge"></recraft-lab> into a page.`);
};
