// The reader's language: which one it is, the few texts that are shown before the program has started, and the table of texts that the program
// reads when it starts. locales/README.md says where the texts come from.
const languages = await (await fetch(new URL("./words/languages.json", document.baseURI))).json();
const KEY = "recraft-language";

const remembered = () => {
  try {
    return localStorage.getItem(KEY);
  } catch {
    // The browser does not allow storage, for example in a sandboxed frame.
    return null;
  }
};
// These codes mean Traditional Chinese, but the lab's `zh` is Simplified.
const TRADITIONAL = /^zh-(hant|tw|hk|mo)\b/;
// The language itself, or a more general one: es for es-MX. Capitals do not matter.
const served = (asked) => {
  const code = (asked ?? "").toLowerCase().replaceAll("_", "-");
  for (let name = code; name !== ""; name = name.slice(0, Math.max(name.lastIndexOf("-"), 0))) {
    if (name === "zh" && TRADITIONAL.test(code)) return undefined;
    const known = Object.keys(languages).find((own) => own.toLowerCase() === name);
    if (known) return known;
  }
  return undefined;
};
const asked = [
  new URLSearchParams(location.protocol === "blob:" ? window.name : location.search).get("lang"),
  remembered(),
  ...(navigator.languages ?? []),
];
let language = "en";
export const code = () => language;
const choose = (name) => {
  language = name;
  // Browsers choose the shapes of Chinese characters by the script.
  document.documentElement.lang = name === "zh" ? "zh-Hans" : name;
  document.documentElement.dir = languages[name].dir;
};
choose(asked.map(served).find((name) => name !== undefined) ?? "en");

// A text with its arguments.
export const t = (text, values = {}) =>
  (languages[language].say?.[text] ?? text).replace(/\{(\w+)\}/g, (whole, name) => (name in values ? values[name] : whole));

// The service worker can show an earlier build, whose other languages the site no longer has. Without it, the page gets the present build.
const leaveEarlierBuild = async () => {
  const worker = navigator.serviceWorker?.controller;
  if (worker?.scriptURL !== new URL("./offline.js", document.baseURI).href) return;
  const registration = await navigator.serviceWorker.getRegistration();
  if (await registration?.unregister()) location.reload();
};
// The name of the chosen language, if English has had to replace it.
let missingLanguage;
const text = async () => {
  const { file } = languages[language];
  const response = await fetch(new URL(file, document.baseURI)).catch(() => null);
  const table = response?.ok ? await response.text() : "";
  // Some hosts answer with their first page if a file is missing.
  if (table.startsWith("recraft-words ")) return table;
  if (language === "en") throw new Error(`${file}: ${response?.status ?? "no network"}`);
  if (response && response.status < 500) await leaveEarlierBuild().catch(() => {});
  // Without a network, only English and the languages of earlier visits are there.
  missingLanguage = languages[language].name;
  choose("en");
  return text();
};
let loading;
// Loads the table and the scenarios of the library, which are in one file. Puts them where the program looks for them.
export const words = () => {
  loading ??= text().then((both) => {
    const [table, scenarios] = both.split("\u001d");
    const offered = Object.entries(languages).filter(([, { name }]) => name);
    globalThis.recraftWords = {
      table,
      scenarios,
      missingLanguage,
      lessons: languages[language].lessons,
      englishFile: languages.en.file,
      englishLessons: languages.en.lessons,
      languages: offered.map(([name, entry]) => `${name} ${entry.name}`),
    };
  });
  return loading;
};
