// `recraft-lab` serves the lab on this computer, and opens it.
import { spawn } from "node:child_process";
import { createReadStream, statSync } from "node:fs";
import { createServer } from "node:http";
import { extname, join, normalize, sep } from "node:path";
import process from "node:process";
import { PAGE } from "../draw.js";
import { NO_SERVICE_WORKER } from "./copy.js";
import { fail } from "./messages.js";

const FIRST_PORT = 8080;
const LAST_PORT = 8099;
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

/** @param {string} path @returns {string} */
export const contentType = (path) => TYPES[extname(path)] ?? "application/octet-stream";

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
  response.writeHead(200, { "content-type": contentType(found), "cache-control": "no-cache" });
  // A stored lab would go on answering at this port when another project uses it.
  createReadStream(found === join(PAGE, "offline.js") ? NO_SERVICE_WORKER : found).pipe(response);
};

/** Opens an address in the browser. Without a desktop, there is none. Then the printed address is enough. @param {string} address */
const open = (address) => {
  const [program, ...before] = { darwin: ["open"], win32: ["rundll32", "url.dll,FileProtocolHandler"] }[process.platform] ?? ["xdg-open"];
  spawn(program, [...before, address], { detached: true, stdio: "ignore" })
    .on("error", () => {})
    .unref();
};

/** @param {string | undefined} chosen @param {string} host @param {boolean} opens */
export const serve = (chosen, host, opens) => {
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
