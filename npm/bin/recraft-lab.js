#!/usr/bin/env node
// `recraft-lab` serves the lab on this computer and opens it. `recraft-lab copy FOLDER` puts the lab into a site.
//
// It uses only what Node brings: a site that shows figures installs this package, too, and needs no other one for them.
import { spawn } from "node:child_process";
import { cpSync, createReadStream, existsSync, readdirSync, readFileSync, statSync } from "node:fs";
import { createServer } from "node:http";
import { extname, join, normalize, sep } from "node:path";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";

const HELP = `Watch, control, break and understand Raft and ReCraft.

recraft-lab                 serve the lab on this computer, and open it in the browser
recraft-lab copy FOLDER     copy the lab into a folder of your site, such as static/lab

  --port N      use this port (default: the first free one from 8080)
  --host NAME   listen at this address (default: 127.0.0.1, only this computer). 0.0.0.0 means every network
  --no-open     do not open the browser
  --force       copy into a folder that contains other files
  --version     print the version
  --help        print this text
`;
const PAGE = fileURLToPath(new URL("../page", import.meta.url));
const FIRST_PORT = 8080;
const LAST_PORT = 8099;
const HERE = "127.0.0.1";
const TYPES = {
  ".html": "text/html; charset=utf-8",
  ".js": "text/javascript; charset=utf-8",
  ".json": "application/json",
  ".png": "image/png",
  ".svg": "image/svg+xml",
  ".txt": "text/plain; charset=utf-8",
  ".wasm": "application/wasm",
  ".webmanifest": "application/manifest+json",
};

/** Ends the program: says what is wrong, and what to do. @param {string} message @returns {never} */
const fail = (message) => {
  console.error(`recraft-lab: ${message}`);
  process.exit(2);
};

const read = () => {
  try {
    return parseArgs({
      options: {
        port: { type: "string" },
        host: { type: "string" },
        "no-open": { type: "boolean" },
        force: { type: "boolean" },
        version: { type: "boolean" },
        help: { type: "boolean", short: "h" },
      },
      allowPositionals: true,
    });
  } catch (error) {
    return fail(`${error.message}. \`recraft-lab --help\` lists the options`);
  }
};

/** @param {string | undefined} folder @param {boolean | undefined} force */
const copy = (folder, force) => {
  if (!folder) fail("name the folder of your site, such as: recraft-lab copy static/lab");
  // Files of an earlier version may be replaced.
  const isOther = existsSync(folder) && readdirSync(folder).length > 0 && !existsSync(join(folder, "recraft-lab.js"));
  if (isOther && !force) fail(`${folder} contains other files. Choose an empty folder, or add --force`);
  try {
    cpSync(PAGE, folder, { recursive: true });
  } catch (error) {
    fail(`the lab cannot be copied to ${folder}: ${error.message}`);
  }
  console.log(`The lab is in ${folder}. Load recraft-lab.js from there, and write <recraft-lab scenario="merge"></recraft-lab> into a page.`);
};

/** A path can have a wrong code, such as %zz. @param {string} path */
const decoded = (path) => {
  try {
    return decodeURIComponent(path);
  } catch {
    return path;
  }
};

/** The file for a request, or `undefined`. Nothing outside the page is served. @param {string} target */
const file = (target) => {
  const path = URL.canParse(target, "http://localhost") ? new URL(target, "http://localhost").pathname : "";
  const name = decoded(path);
  const place = normalize(join(PAGE, name, name.endsWith("/") ? "index.html" : ""));
  return place.startsWith(PAGE + sep) && statSync(place, { throwIfNoEntry: false })?.isFile() ? place : undefined;
};

/** @param {import("node:http").IncomingMessage} request @param {import("node:http").ServerResponse} response */
const answer = ({ url }, response) => {
  const found = file(url ?? "/");
  if (!found) return void response.writeHead(404).end("There is no such file.");
  response.writeHead(200, { "content-type": TYPES[extname(found)] ?? "application/octet-stream", "cache-control": "no-cache" });
  createReadStream(found).pipe(response);
};

/** Opens an address in the browser. Without a desktop, there is none. Then the printed address is enough. @param {string} address */
const open = (address) => {
  const [program, ...before] = { darwin: ["open"], win32: ["rundll32", "url.dll,FileProtocolHandler"] }[process.platform] ?? ["xdg-open"];
  spawn(program, [...before, address], { detached: true, stdio: "ignore" })
    .on("error", () => {})
    .unref();
};

/** @param {string | undefined} chosen @param {string} host @param {boolean} opens */
const serve = (chosen, host, opens) => {
  const port = chosen === undefined ? FIRST_PORT : Number(chosen);
  if (!Number.isInteger(port) || port < 0 || port > 65_535) fail(`--port ${chosen}: write a number from 0 to 65535`);
  const last = chosen === undefined ? LAST_PORT : port;
  const server = createServer(answer);
  server.on("error", (error) => {
    const address = /** @type {NodeJS.ErrnoException & { port?: number }} */ (error);
    if (address.code === "EADDRINUSE" && address.port < last) return void server.listen(address.port + 1, host);
    fail(`the lab cannot be served: ${error.message}. Choose another address with --port and --host`);
  });
  server.on("listening", () => {
    const { address, family, port } = /** @type {import("node:net").AddressInfo} */ (server.address());
    const url = `http://${family === "IPv6" ? `[${address}]` : address}:${port}/`;
    console.log(`ReCraft Lab is at  ${url}\nCtrl-C stops it.`);
    if (opens) open(url);
  });
  server.listen(port, host);
};

const { values, positionals } = read();
const [command, folder, ...more] = positionals;
if (values.help) console.log(HELP);
else if (values.version) console.log(JSON.parse(readFileSync(new URL("../package.json", import.meta.url), "utf8")).version);
else if (more.length > 0) fail("there are too many words. `recraft-lab --help` shows what you can write");
else if (command === "copy") copy(folder, values.force);
else if (command === undefined) serve(values.port, values.host ?? HERE, !values["no-open"]);
else fail(`there is no command “${command}”. \`recraft-lab --help\` shows what you can write`);
