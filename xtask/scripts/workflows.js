// Checks the workflows in the folder that is named on the command line with actionlint, and prints each mistake.
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { createLinter } from "actionlint";

// Runners that are newer than this build of actionlint. It cannot read a configuration file, where they would normally go.
const NEWER_RUNNERS = ["ubuntu-24.04", "macos-26", "windows-2025"];

const folder = process.argv[2];
const lint = await createLinter();
for (const name of readdirSync(folder).filter((name) => /\.ya?ml$/.test(name))) {
  const file = join(folder, name);
  for (const { line, column, message } of lint(readFileSync(file, "utf8"), file)) {
    if (NEWER_RUNNERS.some((runner) => message.startsWith(`label "${runner}" is unknown`))) continue;
    console.error(`${file}:${line}:${column}: ${message}`);
    process.exitCode = 1;
  }
}
// The linter waits for more input.
process.exit();
