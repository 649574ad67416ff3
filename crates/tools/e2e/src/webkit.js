// Notes what the browser's console says, for a driver that does not report it. Runs before the scripts of each page.
window.recraftReports = [];
{
  const note = (level, text) => window.recraftReports.push([level, String(text)]);
  for (const [name, level] of [
    ["warn", "warning"],
    ["error", "error"],
  ]) {
    const say = console[name];
    console[name] = (...given) => {
      note(level, given.join(" "));
      say.apply(console, given);
    };
  }
  const onError = ({ message, error, target }) =>
    note("error", message ? `${message}\n${error?.stack ?? ""}` : `${target.src ?? target.href} was not loaded`);
  addEventListener("error", onError, true);
  addEventListener("unhandledrejection", ({ reason }) => note("error", reason));
  addEventListener("securitypolicyviolation", ({ violatedDirective, blockedURI }) => note("error", `${violatedDirective} forbids ${blockedURI}`));
}
