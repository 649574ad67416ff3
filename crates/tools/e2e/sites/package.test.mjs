// Tests the commands of the npm package, and its plugin for remark. tests/stories/sites.rs runs this in a folder where the package is installed.
import assert from "node:assert/strict";
import { Buffer } from "node:buffer";
import { spawnSync } from "node:child_process";
import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join, resolve } from "node:path";
import process from "node:process";
import { afterEach, beforeEach, test } from "node:test";

const INSTALLED = process.cwd();
const PACKAGE = resolve("node_modules/recraft-lab");
const SCENARIO = 'recraft scenario 1\nnodes 3\n\nsay "Three nodes have started."\ncrash n2\nsay "n2 has crashed."\n';
const WRONG = "recraft scenario 1\nnodes 3\ncrsh n2\n";
const HOOK = "layouts/_default/_markup/render-codeblock-recraft.html";

beforeEach(() => process.chdir(mkdtempSync(join(tmpdir(), "recraft-"))));
afterEach(() => {
  const folder = process.cwd();
  process.chdir(INSTALLED);
  rmSync(folder, { recursive: true });
});

/** @param {string[]} words */
const lab = (...words) => spawnSync(process.execPath, [join(PACKAGE, "bin/recraft-lab.js"), ...words], { encoding: "utf8" });
/** @param {string} file */
const read = (file) => readFileSync(file, "utf8");
/** @param {string} file @param {string | Buffer} content */
const write = (file, content) => {
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, content);
};
/** @param {string} html */
const filmOf = (html) => / film="([^"]+)"/.exec(html)?.[1];
/** @param {string} options @param {string} code */
const block = (options, code) => `\`\`\`recraft ${options}\n${code}\`\`\`\n`;

test("film writes a wide and a narrow film, and prints the element with picture and captions", () => {
  write("a.scenario", SCENARIO);
  const { status, stdout, stderr } = lab("film", "a.scenario", "--step", "1");
  assert.deepEqual([status, stderr], [0, ""]);
  assert.match(stdout, /^<recraft-lab .*step="1".*<img .*<li>Three nodes have started\.<\/li>.*<\/recraft-lab>\n$/);
  const wide = filmOf(stdout);
  const written = readdirSync("films").map((name) => `films/${name}`);
  assert.deepEqual(written.sort(), [wide.replace(".svg", ".narrow.svg"), wide]);
});

test("film reads a file as Windows saves it", () => {
  const windows = `\uFEFF${SCENARIO.replaceAll("\n", "\r\n")}`;
  write("a.scenario", SCENARIO);
  write("b.scenario", windows);
  write("c.scenario", Buffer.from(windows, "utf16le"));
  const [plain, ...others] = ["a", "b", "c"].map((name) => lab("film", `${name}.scenario`).stdout);
  assert.ok(filmOf(plain));
  assert.deepEqual(others, [plain, plain]);
});

test("film takes a name of the library, a language, a folder and a URL", () => {
  const { stdout } = lab("film", "election", "--lang", "es-MX", "--folder", "static/a", "--address", "/docs/a");
  assert.match(stdout, /<li>[^<]*líder/);
  assert.ok(existsSync(filmOf(stdout).replace("/docs/", "static/")));
});

test("film names the line of an error, and writes nothing", () => {
  write("a.scenario", WRONG);
  const { status, stdout, stderr } = lab("film", "a.scenario");
  assert.deepEqual([status, stdout, existsSync("films")], [1, "", false]);
  assert.match(stderr, /^recraft-lab: a\.scenario:3:1: .*crsh/);
  assert.match(lab("film", "b.scenario").stderr, /there is no file b\.scenario/);
  assert.match(lab("film", "a.scenario", "--force").stderr, /no option --force/);
});

test("film says why a figure has no film", () => {
  write("a.scenario", "recraft scenario 1\nnodes 3\ncrash n2\n");
  const { status, stdout, stderr } = lab("film", "a.scenario");
  assert.deepEqual([status, filmOf(stdout)], [0, undefined]);
  assert.match(stdout, /^<recraft-lab /);
  assert.match(stderr, /caption/);
});

test("film says when a film ends at a question", () => {
  write("a.scenario", `${SCENARIO}ask "Who leads?" answer "No node."\n`);
  const { status, stderr } = lab("film", "a.scenario");
  assert.equal(status, 0);
  assert.match(stderr, /a\.scenario: this film ends at a question/);
});

test("copy takes everything, or only what figures need", () => {
  const all = (folder) => readdirSync(folder, { recursive: true }).sort();
  lab("copy", "whole");
  assert.deepEqual(all("whole"), all(join(PACKAGE, "page")));
  lab("copy", "light", "--figures");
  assert.deepEqual(
    all("light").filter((path) => /posters|films|splits|preview/.test(String(path))),
    [],
  );
  for (const page of ["light/index.html", "light/embed.html"]) {
    assert.doesNotMatch(read(page), /data-posters|data-films/);
    const named = [...read(page).matchAll(/="\.\/([^"]+)"/g)].map(([, path]) => path);
    assert.ok(named.includes("boot.js"));
    for (const path of named) assert.ok(existsSync(join("light", path)), path);
  }
});

test("no command replaces a file of the user", () => {
  write("site/index.html", "Mine");
  assert.match(lab("copy", "site", "--force").stderr, /index\.html is not from the lab/);
  assert.deepEqual(readdirSync("site"), ["index.html"]);
  // With the script in it, the folder looks like an earlier copy.
  assert.equal(lab("copy", "site", "--films", "--force").status, 0);
  for (const options of [[], ["--figures"], ["--force"]]) assert.equal(lab("copy", "site", ...options).status, 2);
  write("site/a.scenario", SCENARIO);
  assert.equal(lab("film", "site/a.scenario", "--folder", "site").status, 0);
  assert.equal(lab("film", "site/a.scenario", "--folder", "site/a.scenario").status, 2);
  assert.equal(lab("copy", "site/a.scenario", "--force").status, 2);
  assert.deepEqual([read("site/index.html"), read("site/a.scenario")], ["Mine", SCENARIO]);
  assert.match(lab("copy", join(PACKAGE, "page"), "--figures").stderr, /the package's own lab/);

  lab("copy", "lab", "--figures");
  write("lab/index.html", "Mine");
  assert.deepEqual([lab("copy", "lab").status, read("lab/index.html")], [2, "Mine"]);
  write("lab/index.html", '<script src="./boot.js"></script> An earlier version');
  assert.equal(lab("copy", "lab").status, 0);
  assert.equal(read("lab/index.html"), read(join(PACKAGE, "page/index.html")));
});

test("film and hugo publish no solution of a task", () => {
  const task = `${SCENARIO}task "Stop n1"\ngoal n1 is down\nsolution\ncrash n1 # SECRET\n`;
  write("a.scenario", task);
  write("hugo.toml", "");
  write("content/a.md", block("", task));
  lab("hugo");
  const { stdout } = lab("film", "a.scenario");
  const files = ["films", "assets/recraft"].flatMap((folder) => readdirSync(folder).map((name) => read(join(folder, name))));
  assert.ok(stdout.includes("goal n1 is down") && files.some((text) => text.includes("goal n1 is down")));
  for (const text of [stdout, ...files]) assert.doesNotMatch(text, /SECRET/);
});

test("a copy for films has no simulator, and hugo keeps it so", () => {
  write("hugo.toml", "");
  write("content/a.md", block("", "recraft scenario 1\nnodes 3\n") + block("", `${SCENARIO}ask "Who leads?" answer "No node."\n`));
  lab("copy", "static/lab", "--films");
  assert.match(lab("hugo").stderr, /a\.md:1: .*no captions.*no simulator.*\n.*a\.md:5: this film ends at a question/);
  lab("copy", "static/lab", "--films", "--simulator", "https://lab.example/v1");
  assert.equal(lab("hugo").stderr, "");
  assert.match(read("static/lab/recraft-lab.js"), /^.*"https:\/\/lab\.example\/v1\/";\n/);
  assert.deepEqual(readdirSync("static/lab").sort(), ["LICENSE-APACHE", "LICENSE-MIT", "recraft-lab.js"]);
  assert.match(lab("copy", "other", "--films", "--simulator", "lab.example").stderr, /Give the URL of a hosted lab/);
});

test("only a Hugo site does not get the files for MkDocs", () => {
  const hasHook = (folder) => existsSync(join(folder, "recraft_mkdocs.py"));
  write("site/hugo.toml", "");
  const folders = ["docs/lab", "static/lab", "site/docs/lab", "site/static/lab", "site/static/js/lab"];
  for (const folder of folders) lab("copy", folder, "--films");
  assert.deepEqual(folders.filter(hasHook), ["docs/lab", "static/lab", "site/docs/lab"]);

  lab("copy", "site/static/figures", "--figures");
  assert.ok(!hasHook("site/static/figures") && !existsSync("site/static/figures/drawing"));

  write("hugo.toml", "");
  write("content/a.md", "");
  assert.deepEqual([lab("hugo").stderr, hasHook("static/lab")], ["", false]);
});

test("hugo warns with file and line, and removes only its own stale drawings", () => {
  write("hugo.toml", "");
  write("assets/recraft/0123456789abcdef.svg", "The author's picture");
  write("assets/recraft/0123456789abcdef.json", '{ "mine": 1 }');
  write("content/a.md", `---\ntitle: A\n---\n${block("{step=1}", SCENARIO)}`);
  assert.equal(lab("hugo").stderr, "");
  const first = readdirSync("assets/recraft");
  assert.ok(first.some((name) => name.endsWith(".narrow.svg")));

  write("content/a.md", `---\ntitle: A\n---\n${block("step=1", WRONG)}`);
  const { status, stderr } = lab("hugo");
  assert.equal(status, 0);
  assert.match(stderr, /a\.md:4: Hugo ignores options without braces.*\n.*a\.md:7:1: .*crsh/);
  const kept = readdirSync("assets/recraft").filter((name) => first.includes(name));
  assert.deepEqual(kept, ["0123456789abcdef.json", "0123456789abcdef.svg", "lab-checksums.json"]);
});

test("hugo draws a block again only if a part of its drawing is missing", () => {
  write("hugo.toml", "");
  write("content/a.md", block("", SCENARIO));
  lab("hugo");
  const [first, second] = readdirSync("assets/recraft").filter((name) => name.endsWith(".svg"));
  write(`assets/recraft/${first}`, "not drawn again");
  lab("hugo");
  assert.equal(read(`assets/recraft/${first}`), "not drawn again");
  rmSync(`assets/recraft/${second}`);
  lab("hugo");
  for (const name of [first, second]) assert.match(read(`assets/recraft/${name}`), /<svg/);
});

test("hugo removes the program of an earlier lab", () => {
  write("hugo.toml", "");
  write("content/a.md", "");
  const files = ["recraft-lab.js", "notes.txt", "recraft-lab-0123456789abcdef_bg.wasm", "words/es-lessons-0123456789abcdef.txt"];
  for (const file of files) write(`static/lab/${file}`, "");
  lab("hugo");
  const kept = files.filter((file) => existsSync(`static/lab/${file}`));
  assert.deepEqual(kept, ["recraft-lab.js", "notes.txt"]);
  assert.ok(readdirSync("static/lab").some((name) => /^recraft-lab-.*wasm$/.test(name)));
});

test("hugo loses no file of the lab that the author has changed", () => {
  write("hugo.toml", "");
  write("content/a.md", "");
  write("static/lab/recraft-lab.js", "");
  write("static/lab/index.html", "before the first run");
  assert.match(lab("hugo").stderr, /were replaced.*index\.html/);
  const kept = readdirSync("assets/recraft/replaced", { recursive: true, encoding: "utf8" }).find((path) => path.endsWith("index.html"));
  assert.equal(read(`assets/recraft/replaced/${kept}`), "before the first run");
  write("static/lab/index.html", "after it");
  assert.deepEqual([lab("hugo").stderr, read("static/lab/index.html")], ["", "after it"]);
});

test("hugo keeps a changed text of an earlier lab, and no unchanged one", () => {
  write("hugo.toml", "");
  write("content/a.md", "");
  lab("hugo");
  const checksums = JSON.parse(read("assets/recraft/lab-checksums.json"));
  const [changed, unchanged] = ["words/es-0123456789abcdef.txt", "words/zh-0123456789abcdef.txt"];
  checksums[changed] = checksums[unchanged] = checksums["embed.html"];
  write("assets/recraft/lab-checksums.json", JSON.stringify(checksums));
  write(`static/lab/${changed}`, "my words");
  write(`static/lab/${unchanged}`, read("static/lab/embed.html"));
  assert.match(lab("hugo").stderr, /were replaced.*: words\/es-0123456789abcdef\.txt\n/);
  const [folder] = readdirSync("assets/recraft/replaced");
  assert.equal(read(`assets/recraft/replaced/${folder}/${changed}`), "my words");
});

test("hugo repairs a lab over which another version was copied", () => {
  write("hugo.toml", "");
  write("content/a.md", "");
  lab("hugo");
  const ours = read("static/lab/embed.html");
  write("static/lab/recraft-lab-0123456789abcdef_bg.wasm", "");
  write("static/lab/embed.html", "asks for the other program");
  assert.match(lab("hugo").stderr, /were replaced.*: embed\.html\n/);
  assert.equal(read("static/lab/embed.html"), ours);
});

test("film warns exactly if the buttons cannot have the language", () => {
  /** @param {string} code */
  const warns = (code) => lab("film", "election", "--lang", code).stderr.includes("does not have the language");
  assert.deepEqual(["fr", "zh-TW", "zh-CN", "es-MX", "en-GB"].filter(warns), ["fr", "zh-TW"]);
});

test("hugo leaves a hook that the author has changed or written", () => {
  write("hugo.toml", "");
  write("content/a.md", "");
  lab("hugo");
  const ours = read(HOOK);
  write(HOOK, ours.replaceAll("\n", "\r\n"));
  assert.deepEqual([lab("hugo").stderr, read(HOOK)], ["", ours]);

  write(HOOK, `${ours}<hr>`);
  assert.match(lab("hugo").stderr, /is your own file/);
  assert.equal(read(HOOK), `${ours}<hr>`);

  rmSync(HOOK);
  write("layouts/_markup/render-codeblock-recraft.html", "{{ .Inner }}");
  assert.match(lab("hugo").stderr, /is your own file/);
  assert.ok(!existsSync(HOOK));
});

test("hugo writes nothing outside a Hugo site", () => {
  assert.match(lab("hugo").stderr, /folder of your Hugo site/);
  assert.deepEqual(readdirSync("."), []);
});

test("the plugin for remark draws films only if it has a folder and a URL", () => {
  const run = (options) => {
    const script = `import recraft from "recraft-lab/remark";
      const tree = { children: [{ type: "code", lang: "recraft", value: ${JSON.stringify(SCENARIO)} }] };
      recraft(${JSON.stringify(options)})(tree, {});
      console.log(tree.children[0].data.hProperties.film ?? "no film");`;
    return spawnSync(process.execPath, ["--input-type=module", "--eval", script], { cwd: INSTALLED, encoding: "utf8" });
  };
  assert.equal(run(undefined).stdout, "no film\n");
  assert.match(run({ folder: resolve("films") }).stderr, /films need a folder and its URL/);
  const address = run({ folder: resolve("films"), address: "/films/" }).stdout.trim();
  assert.match(read(`.${address}`), /<svg/);
});
