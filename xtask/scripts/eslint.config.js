// The rules for the scripts of the project. `cargo xtask test scripts` applies them.
import js from "@eslint/js";
import globals from "globals";

export default [
  js.configs.recommended,
  { languageOptions: { globals: globals.browser } },
  // xtask/src/offline.rs writes the two constants before the text of the service worker.
  { files: ["assets/offline.js"], languageOptions: { globals: { ...globals.serviceworker, FILES: "readonly", VERSION: "readonly" } } },
  // The nodes of a cluster call these functions.
  { files: ["crates/engine/rules/text/*.js"], languageOptions: { sourceType: "script" }, rules: { "no-unused-vars": ["error", { vars: "local" }] } },
  { files: ["npm/bin/*.js", "docs/trace-writers/*.js", "xtask/scripts/*.js"], languageOptions: { globals: globals.node } },
];
