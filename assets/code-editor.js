// Helps to write rules: <recraft-code> around a text field keeps the indentation, and shows which brackets belong together.
// The page loads this script when a reader changes a rule. Without it, the field works, too.

const STEP = "  ";
const PAIRS = ["()", "[]", "{}"];

/** The places of the bracket beside the cursor and of its partner. */
function pairAt(text, cursor) {
  for (const at of [cursor - 1, cursor]) {
    const pair = PAIRS.find((pair) => text[at] && pair.includes(text[at]));
    if (!pair) continue;
    const way = text[at] === pair[0] ? 1 : -1;
    let open = 0;
    for (let other = at; text[other]; other += way) {
      if (pair.includes(text[other])) open += text[other] === text[at] ? 1 : -1;
      if (open === 0) return [at, other];
    }
  }
  return [];
}

/** How many columns of the field a text needs. A Chinese character is wider than one. */
function columns(text, field) {
  const ruler = document.createElement("canvas").getContext("2d");
  const { fontSize, fontFamily } = getComputedStyle(field);
  ruler.font = `${fontSize} ${fontFamily}`;
  return Math.round((100 * ruler.measureText(text).width) / ruler.measureText("0").width) / 100;
}

customElements.define(
  "recraft-code",
  class extends HTMLElement {
    connectedCallback() {
      this.addEventListener("keydown", (event) => {
        if (event.isComposing || event.ctrlKey || event.altKey || event.metaKey) return;
        const typed = this.typed(event.key, event.shiftKey, event.target);
        if (typed === undefined) return;
        event.preventDefault();
        // Browsers have no other way to change a field that they can undo.
        document.execCommand("insertText", false, typed);
      });
      for (const name of ["keyup", "input", "pointerup", "focusin", "focusout"]) {
        this.addEventListener(name, () => this.mark(this.querySelector("textarea")));
      }
      this.addEventListener("scroll", () => this.mark(this.querySelector("textarea")), true);
    }

    /** Marks a pair of brackets. The marks are in the style sheet, and need only their places. */
    mark(field) {
      const text = field.value;
      const pair = document.activeElement === field ? pairAt(text, field.selectionStart) : [];
      this.toggleAttribute("paired", pair.length > 0);
      pair.forEach((at, place) => {
        const lines = text.slice(0, at).split("\n");
        this.style.setProperty(`--line-${place}`, lines.length - 1);
        this.style.setProperty(`--column-${place}`, columns(lines.at(-1), field));
      });
      this.style.setProperty("--from", `${field.offsetLeft - field.scrollLeft}px`);
    }

    /** What Tab writes. If several lines are selected, it moves all of them. With Shift, lines move back. */
    indented(shift, field) {
      const { value, selectionStart, selectionEnd } = field;
      if (!shift && !value.slice(selectionStart, selectionEnd).includes("\n")) return STEP;
      const from = value.lastIndexOf("\n", selectionStart - 1) + 1;
      // A line of which nothing is selected does not move.
      const last = selectionEnd > selectionStart && value[selectionEnd - 1] === "\n" ? selectionEnd - 1 : selectionEnd;
      const to = value.indexOf("\n", last) < 0 ? value.length : value.indexOf("\n", last);
      const moved = value.slice(from, to).replace(shift ? /^ {1,2}/gm : /^(?=.)/gm, shift ? "" : STEP);
      field.setSelectionRange(from, to);
      // The moved lines stay selected, so that Tab can move them again.
      queueMicrotask(() => field.setSelectionRange(from, from + moved.length));
      return moved;
    }

    /** What a key writes in place of the selection, if it is not the key itself. */
    typed(key, shift, field) {
      const before = field.value.slice(0, field.selectionStart);
      const line = before.slice(before.lastIndexOf("\n") + 1);
      const indent = /^\s*/.exec(line)[0];
      // Escape and then Tab leave the field.
      const leaves = this.leaves;
      this.leaves = key === "Escape";
      if (key === "Tab" && !leaves) return this.indented(shift, field);
      if (key === "Enter") return "\n" + indent + (/[{([]\s*$/.test(line) ? STEP : "");
      if (key === "}" && line !== "" && line === indent) {
        field.setSelectionRange(field.selectionStart - Math.min(STEP.length, indent.length), field.selectionEnd);
        return key;
      }
      return undefined;
    }
  },
);
