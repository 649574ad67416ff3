// A film looks like the lab that takes over from it. So these are the colours of styles/critical.css, and the sizes of styles/embed.css,
// styles/lesson.css and styles/moves.css. crates/embed/film/src/shape.rs counts on the sizes of the card.
// The status lies on the line between the stage and the card, where both have an empty margin.
export const FILM_STYLES = `
.film, .hint { all: initial; position: absolute; inset: 0 0 auto; display: flex; flex-direction: column; box-sizing: border-box; height: 100%; overflow: hidden;
container-type: inline-size; border: 1px solid rgb(127 127 127 / 35%); border-radius: 8px; background: var(--surface) padding-box; color: var(--ink); visibility: inherit;
font: 15px/1.45 ui-sans-serif, system-ui, -apple-system, "Segoe UI", Roboto, "Noto Sans", "DejaVu Sans", sans-serif; font-variant-numeric: tabular-nums;
--surface: light-dark(#fff, #14171e); --sunken: light-dark(#f1f3f6, #0a0d12); --line: light-dark(#e1e3e6, #262930); --ink: light-dark(#1b1f29, #eceef3);
--ink-2: light-dark(#505560, #adb1ba); --yours: light-dark(#b35a08, #f8ad42); --yours-word: light-dark(#833d00, #ffc56a); }
.leaving { border-color: transparent; background: none; pointer-events: none; }
.film * { box-sizing: border-box; }
.film p, .hint p { margin: 0; }
.film :focus-visible { outline: 2px solid light-dark(#7734cb, #cba9ff); outline-offset: 1px; }
.stage { position: relative; flex: 1 1 0; min-height: 160px; overflow: hidden; direction: ltr; cursor: pointer; }
.view { position: absolute; transform-origin: 0 0; }
.view svg { display: block; }
.status { position: absolute; z-index: 1; inset: calc(var(--stage, 160px) + 12px) 8px auto; translate: 0 -100%; width: fit-content; pointer-events: none; }
.status:not(:empty) { padding: 1px 12px; border: 1px solid var(--line); border-radius: 15px; background: var(--surface); font-size: 14px; }
.unseen { position: absolute; width: 1px; height: 1px; margin: 0; overflow: hidden; clip-path: inset(50%); }
.card { display: flex; flex-direction: column; gap: 4px; padding: 12px; border-top: 1px solid var(--line); background: var(--surface); max-height: calc(100% - 160px); }
.rows { display: grid; flex: 1 1 auto; grid-template-columns: minmax(0, 1fr); overflow: auto; }
.says { display: grid; flex: 1 0 auto; align-content: start; gap: 2px; }
.learned { display: grid; gap: 8px; margin: 0 0 8px; padding-inline-start: 18px; }
.rows > * { display: flex; flex-direction: column; grid-area: 1 / 1; font-size: 16px; overflow-wrap: anywhere; }
.room, .moving .shown, .film:not(.moving) .meanwhile { visibility: hidden; }
.meanwhile, .title { color: var(--ink-2); }
.film .title { font-size: 13px; font-weight: 600; }
.film code { padding: 0.05em 0.25em; border-radius: 0.25em; background: var(--sunken); font: 0.9em ui-monospace, Menlo, Consolas, "DejaVu Sans Mono", monospace; font-weight: inherit; }
.named { --tint: var(--line); --hue: var(--ink); padding: 0.03em 0.2em; border-radius: 0.35em; background: var(--tint); color: var(--hue); font-weight: 700; word-break: keep-all; }
.whole { white-space: nowrap; }
.as-lacking { --tint: light-dark(#fff0d2, #392c0c); --hue: light-dark(#694500, #f9d280); }
.as-and { --tint: var(--ink); --hue: var(--surface); }
.as-cell { --tint: none; padding-inline: 0.32em; box-shadow: inset 0 0 0 2px var(--ink); }
.as-mark { --tint: none; box-shadow: inset 0 0 0 1px light-dark(#c5c7cd, #3e434c); font-weight: 600; }
.how { display: flex; flex-wrap: wrap; align-items: center; gap: 6px 10px; min-height: 44px; margin-top: 8px; color: var(--yours-word); font-size: 15px; font-weight: 650; line-height: 1.3; }
.how > :last-child:not(button) { flex: 1; }
.sign { display: grid; flex: none; place-items: center; width: 26px; height: 26px; border-radius: 50%; background: var(--yours); color: var(--surface); }
.sign svg { width: 62%; height: 62%; stroke-width: 1.9; }
.film button { min-height: 48px; padding: 0 10px; border: 0; border-radius: 12px; background: none; color: var(--ink-2); font: inherit; font-weight: 550; line-height: 1.2; cursor: pointer; touch-action: manipulation; }
.film button[aria-disabled="true"] { opacity: 0.45; cursor: default; }
.film .how button { min-height: 44px; border: 2px solid light-dark(#d0690a, #fcb33a); background: light-dark(#ffefdc, #362510); color: var(--yours-word); font-weight: 650; }
.film .target { position: absolute; width: max(var(--wide), 44px); height: max(var(--high), 44px); min-height: 0; padding: 0; translate: -50% -50%; }
.target .sign { position: absolute; left: calc(50% + var(--wide) / 2 + 12px); top: 50%; width: 30px; height: 30px; border: 2px solid var(--surface); translate: -50% -50%; }
.film .round { border-radius: 50%; }
.round .sign { left: calc(50% + 0.41 * var(--wide) + 4px); top: calc(50% - 0.285 * var(--high) - 3px); }
.ways { display: flex; flex: none; margin-inline: -10px; }
.count { flex: none; align-self: center; padding-inline: 2px 8px; color: var(--ink-2); font-size: 13px; white-space: nowrap; }
.film .next { min-width: min(150px, 24cqw); margin-inline: auto 2px; padding: 0 12px; background: var(--ink); color: var(--surface); font-weight: 600; }
.film .next.second { background: none; color: var(--ink); box-shadow: inset 0 0 0 1px light-dark(#c5c7cd, #3e434c); }
.film .change { flex: none; width: 88px; padding: 0 6px 0 10px; font-size: 13px; }
.no-simulator .stage { cursor: auto; }
.film.no-simulator .next { margin-inline-end: 10px; }
@media (hover: hover) { .film .ways button:hover:not(.next, [aria-disabled="true"]) { background: var(--sunken); color: var(--ink); } }
@container (width < 600px) {
.card { gap: 8px; }
.film .how button { flex: 1 1 auto; }
.rows > * { font-size: 15px; line-height: 1.35; }
.target:not(.round) .sign { left: calc(50% + var(--wide) / 2 - 10px); top: calc(50% + var(--high) / 2 + 12px); }
}`;
