// npm runs this when it installs the lab from a git address. It builds the files that the package.json of the repository names.
import { spawnSync } from "node:child_process";
import { constants, openSync } from "node:fs";

/** npm hides the output of this script, and the build takes minutes. So it writes to the terminal, if there is one. @returns {number | "inherit"} */
const progress = () => {
  try {
    return openSync("/dev/tty", constants.O_WRONLY);
  } catch {
    return "inherit";
  }
};

const { error, status } = spawnSync("cargo", ["--locked", "xtask", "package", "npm", "--quick"], { stdio: ["ignore", "inherit", progress()] });
if (error) {
  console.error(`Rust is needed to build ReCraft Lab, but cargo does not start (${error.message}).`);
  console.error("Install Rust from https://rustup.rs, or use recraft-lab.tgz from the Releases page of the repository.");
}
process.exit(status ?? 1);
