// The page as one file. This document contains the files that the page loads, compressed.
// `recraft open` writes a copy of it that says what to open.
const opening = document.getElementById("recraft-opening")?.textContent;
if (opening && !location.search && !location.hash) history.replaceState(null, "", opening);
const fetchElsewhere = window.fetch;
window.fetch = async (address, settings) => {
  const name = String(address instanceof Request ? address.url : address)
    .split(/[?#]/)[0]
    .split("/")
    .pop();
  const text = document.getElementById("file " + name)?.textContent;
  if (text === undefined) return fetchElsewhere(address, settings);
  const bytes = Uint8Array.from(atob(text), (letter) => letter.charCodeAt(0));
  const stream = new Blob([bytes]).stream().pipeThrough(new DecompressionStream("gzip"));
  return new Response(stream, { headers: { "content-type": name.endsWith(".wasm") ? "application/wasm" : "application/octet-stream" } });
};
