// <recraft-lab>: ReCraft Lab in any page, by one tag:
//
//   <script defer src="https://lab.example/recraft-lab.js"></script>
//   <recraft-lab scenario="merge"></recraft-lab>
//
// docs/embedding.md describes the attributes, docs/embedding-api.md the methods and events, and recraft-lab.d.ts has their types. The build joins
// this script and its imports into one file (xtask/src/element.rs). It defines only the element. Outside it, it changes only the
// numbers of the fragments on its slide, in a deck of reveal.js.
//
// The frame is a child of the element, in a slot of its shadow root. Inside the shadow root, the labs of a page could not find each other to share
// one compiled program. The frame has styles of its own, so that the style sheets of the page do not change it.
//
// With the attribute `film`, the element first shows a film, which was drawn when the site was built. It adds the frame only when the reader or the
// page needs the program. The lab then starts behind the film, goes to the film's caption, and takes its place.
import { COMMON, flag, FLAGS, milliseconds, mistakes, OPTIONS, RUNS, suggestion, WATCHED } from "./element/attributes.js";
import { DeckSteps } from "./element/deck.js";
import { NARROW } from "./element/film-file.js";
import { watchFilm } from "./element/film-loader.js";
import { wantsNoMotion } from "./element/film-parts.js";
import { FilmPlayer } from "./element/film-player.js";
import { allowsFilm, isFilmOf } from "./element/film-wish.js";
import { isDark, settled } from "./element/host-page.js";
import { partsOf } from "./element/link.js";
import { hasSimulator, noSimulatorError, noSimulatorText, siteSimulator } from "./element/simulator.js";

(() => {
  // Site generators also load this script on a server, where there is no page.
  if (typeof document === "undefined") return;
  const VERSION = 1;
  const own = /** @type {HTMLScriptElement} */ (document.currentScript)?.src || "";
  /** How a scenario begins. Some pages copy scripts, and lose their type. */
  const SCENARIO = /^\s*recraft scenario\b/;
  /** What authors do not put inside a figure, but what follows it on a page. */
  const PAGE = "recraft-lab, h1, h2, main, nav, footer, script[src], p ~ p ~ p";
  const PATIENCE_MS = 30_000;
  /** How long the program behind a film can load before the reader may try again. */
  const STALL_MS = 60_000;
  /** How long a frame that has loaded can be silent. */
  const SILENCE_MS = 10_000;
  /** How long a script of the page can take to say what the lab shows. */
  const EMPTY_MS = 1_000;
  const HEIGHT_MAX = 4_000;
  /** The height of a lab: its stage, and the rows above and below it. Captions need more. With the right height from the beginning, the page does
      not jump. styles/embed.css has the same heights. */
  const STAGES = { small: 220, medium: 340, large: 500 };
  const BESIDE = { wide: 113, narrow: 161 };
  const CAPTIONS = 80;
  /** The lines of a scenario that are shown as captions. */
  const SAYS = /^[^#"\n]*\b((say|ask|your move)\s*["“]|you are\b)/im;
  /** What Markdown tools leave in a text that they have taken for Markdown. */
  const MARKUP = /<\/?(p|br|em|strong|code|a|ul|ol|li|h\d)\b[^>]*>|&(quot|amp|lt|gt|#\d+);/;
  /** The npm package has the page inside. It leaves here how to open it: see npm/own-page.js. */
  const PACKED = Symbol.for("recraft-lab page");
  const sheet = new CSSStyleSheet();
  sheet.replaceSync(`
    :host { display: block; position: relative; min-height: 120px; contain: content; }
    :host(:not([size="fill"])) { margin-block: 1em; }
    :host([film]:not([size="fill"])) { height: auto !important; overflow: visible !important; }
    :host([hidden]) { display: none !important; }
    slot[name="frame"] { display: block; }
    .before { position: absolute; inset: 0; overflow: hidden; pointer-events: none; }
    .before.gone { display: none; }
    .picture { position: absolute; inset: 48px 0 auto; width: 100%; object-fit: contain; }
    .problem:empty { display: none; }
    .problem { margin: 0; padding: 0.75em 1em; border: 1px solid currentcolor; border-radius: 8px; white-space: pre-wrap; overflow-wrap: anywhere; }
    slot[name="frame"][hidden] { display: none; }
    .start { position: absolute; inset-block-end: 12px; inset-inline-start: 12px; min-height: 40px; padding: 0 16px; border: 0; border-radius: 8px; background: #1d2433; color: #fff; font: 600 15px system-ui, sans-serif; cursor: pointer; }
    .start[hidden], .waits:empty, .before.gone ~ .waits { display: none; }
    .waits { margin: 0; line-height: 40px; cursor: auto; }
    .before.alone { position: static; }
    @media print { .start, .film, .hint, slot[name="frame"].replaced, :host([film]) slot[name="frame"] { display: none !important; } .before, .before.gone { display: block; position: static; } }`);

  /** Fails if the lab needs too long for a script of the page. What it waits for goes on, because a reader can wait longer. @param {Promise<void>} work */
  const withPatience = (work) => {
    let timer;
    const late = new Promise((_, reject) => (timer = setTimeout(() => reject(new Error("The lab does not respond.")), PATIENCE_MS)));
    return Promise.race([work, late]).finally(() => clearTimeout(timer));
  };

  const isScenario = (node) => node?.localName === "script" && (node.type === "text/recraft" || (!node.src && SCENARIO.test(node.textContent)));

  class RecraftLab extends HTMLElement {
    static observedAttributes = WATCHED;

    #frame = null;
    #origin = "";
    #ready;
    #isReady;
    #waiting = new Map();
    #next = 1;
    #before;
    /** The place of what the author has put inside. If there is nothing, it can have the first picture of the scenario. */
    #inner;
    #problem;
    /** Mistakes of the author that do not keep the lab from showing its run. */
    #warnings;
    #slot;
    #start;
    /** What the author has asked for. The frame starts again only if this changes. */
    #asked = null;
    /** The author's own run, once it has been asked for. */
    #told = null;
    #undo = null;
    #scheme = "";
    /** The texts of the element itself. The frame sends them in its language. */
    #words = { start: "Start the lab", loading: "Loading…", problem: "This figure cannot be shown." };
    #isThere = false;
    #isHeard = false;
    #silence = 0;
    #stall = 0;
    /** Whether the program behind the film takes too long. It goes on loading until the reader tries again. */
    #isStalled = false;
    /** Which events the page wants. A new frame has to hear it again. */
    #level = null;
    /** Adds the frame of the npm package, whose page is large, when the reader gets to the figure. */
    #reach = null;
    /** Why the lab shows no run. It is `null` if there is one. */
    #wrong = null;
    /** The moment that the lab shows, and the one at which it continues in another place of the page. */
    #moment = null;
    #from = null;
    /** Ends what belongs to the frame. A film can outlive a frame that did not start. */
    #undoFrame = null;
    /** Ends what belongs to the film. It is `null` unless a film is coming or shown. @type {AbortController | null} */
    #undoFilm = null;
    /** @type {FilmPlayer | null} */
    #player = null;
    /** The caption of the film at which it continues in another place of the page. @type {number | undefined} */
    #fromStep;
    /** The lab's way into the place of the film, once it has begun. @type {Promise<void> | null} */
    #takingOver = null;
    #onStart = () => {};
    /** Whether a script of the page waits for the program, so that the program must load without a press. */
    #isWaitedFor = false;
    /** Whether all listeners of the page have heard `recraft-ready` from the film. */
    #hasSaidReady = false;
    /** Whether the author's own run is loaded, at the moment that the author has asked for. */
    #hasTold = false;
    /** Whether the program of this frame has failed to load. The frame itself says why. */
    #cannotStart = false;
    /** Says that a press in a deck waits for the lab, as long as the frame cannot say so. */
    #waits = Object.assign(document.createElement("p"), { className: "start waits", role: "status" });
    /** The frame that a press in a deck has started. */
    #woken = null;
    #deck = new DeckSteps(this, {
      progress: () => this.#progress(),
      goTo: async (to) => (this.#player ? this.#player.goTo(to) : this.#ask({ type: "position", to })),
      wait: (isWaiting) => this.#waitInDeck(isWaiting),
    });

    constructor() {
      super();
      const root = this.attachShadow({ mode: "open" });
      root.adoptedStyleSheets = [sheet];
      const frame = document.createElement("slot");
      frame.name = "frame";
      this.#slot = frame;
      // The content that the author has put inside is visible until the lab has loaded, and in print.
      this.#before = document.createElement("div");
      this.#before.className = "before";
      this.#inner = document.createElement("slot");
      this.#before.append(this.#inner);
      this.#problem = document.createElement("p");
      this.#problem.className = "problem";
      this.#problem.setAttribute("role", "alert");
      this.#warnings = document.createElement("p");
      this.#warnings.className = "problem";
      this.#warnings.setAttribute("role", "status");
      this.#start = document.createElement("button");
      this.#start.className = "start";
      this.#start.hidden = true;
      this.#start.addEventListener("click", () => {
        this.#start.textContent = this.#words.loading;
        this.#request({ type: "play" }).catch(() => {});
      });
      root.append(frame, this.#before, this.#start, this.#problem, this.#warnings, this.#waits);
      this.#ready = new Promise((resolve) => (this.#isReady = resolve));
    }

    connectedCallback() {
      this.#deck.connect();
      if (this.#asked !== null) {
        // The page has moved the element, so the browser loads the frame again.
        const moment = this.#moment;
        const step = this.#player?.stop.step ?? this.#fromStep;
        this.#end();
        if (step === undefined) this.#from = moment;
        this.#fromStep = step;
        return this.#begin();
      }
      // From now on, the height in the element's own style no longer counts. But the film may begin only when the whole page is read.
      if (this.hasAttribute("film")) this.#slot.style.minHeight = `${this.#heightOfFilm()}px`;
      const arrive = () => {
        if (!this.isConnected || this.#asked !== null) return;
        this.#release();
        // npm/fence.js says why a code block writes this value twice.
        if (this.getAttribute("controls") === "" && this.dataset.controls) this.setAttribute("controls", this.dataset.controls);
        this.#begin();
      };
      // The browser adds the content of the element only while it reads the page.
      if (document.readyState !== "loading") arrive();
      else document.addEventListener("DOMContentLoaded", arrive, { once: true });
    }

    /** With this method, moveBefore() moves the element without a restart. */
    connectedMoveCallback() {}

    disconnectedCallback() {
      this.#deck.disconnect();
      // A page that moves the element connects it again at once.
      queueMicrotask(() => this.isConnected || this.#end());
    }

    attributeChangedCallback(name, before, after) {
      if (this.#asked === null || before === after) return;
      if (name === "theme") {
        this.#followTheme();
        if (this.#player && !allowsFilm(this)) this.#loadProgram();
      } else if (name === "title") {
        if (this.#frame) this.#frame.title = after || "ReCraft Lab";
        if (this.#player) this.#player.element.ariaLabel = after || this.#player.film.title;
      } else {
        this.#renew();
      }
    }

    /** Starts again if the author asks for something else now. Several changes at a time mean one new frame. */
    #renew() {
      queueMicrotask(() => {
        if (!this.isConnected || this.#asked === null || this.#asked === this.#wish()) return;
        this.#end();
        this.#begin();
      });
    }

    /** Everything that the author has written about the lab. If it changes, the lab starts again. */
    #wish() {
      const written = ["code", "href", "trace", "at", "film"].map((name) => this.getAttribute(name));
      return JSON.stringify([this.#address(), flag(this, "sandbox"), ...written, this.#inside()?.textContent]);
    }

    /** HTML has no tags that close themselves: after <recraft-lab … />, the rest of the page is inside the element. Gives it back. */
    #release() {
      if (this.nextSibling || !this.querySelector(PAGE)) return;
      this.after(...[...this.childNodes].filter((node) => !isScenario(node)));
      console.error(
        "recraft-lab: This tag is not closed, so the rest of the page was inside it. Write <recraft-lab …></recraft-lab> instead of <recraft-lab … />.",
        this,
      );
    }

    /** The frame's address. */
    #address() {
      const address = new URL("embed.html", new URL(this.getAttribute("src") || siteSimulator() || own || ".", document.baseURI));
      const query = address.searchParams;
      const link = partsOf(this.getAttribute("link"));
      for (const [name, value] of link.options) query.set(name, value);
      for (const name of OPTIONS) {
        const value = FLAGS.includes(name) ? flag(this, name) : this.getAttribute(name);
        if (value !== null) query.set(name, value || "1");
      }
      // The lab has the buttons of the film.
      if (this.hasAttribute("film") && !this.hasAttribute("controls")) query.set("controls", "few");
      if (!this.hasAttribute("size")) query.set("size", "medium");
      if (this.hasAttribute("scenario")) query.set("scenario", this.getAttribute("scenario"));
      if (this.#isWritten() || !this.#hasRun()) query.set("code", this.#hasCaptions() ? "captions" : "1");
      // A page from the disk has no origin that a frame could check.
      if (window.origin !== "null") query.set("allow-origin", window.origin);
      // The same options give the same address, whatever their order.
      query.sort();
      address.hash = link.hash;
      return address;
    }

    #begin() {
      this.#asked = this.#wish();
      this.#undo = new AbortController();
      const { signal } = this.#undo;
      // A scenario can arrive after its element, and frameworks change it.
      const watcher = new MutationObserver(() => this.#renew());
      watcher.observe(this, { childList: true, characterData: true, subtree: true });
      watcher.observe((this.closest("p") ?? this).parentNode, { childList: true });
      signal.addEventListener("abort", () => watcher.disconnect());
      this.#watchTheme();
      this.#deck.update();
      if (this.#hasRun()) {
        for (const message of mistakes(this)) this.#warn({ code: "field", message });
        if (allowsFilm(this) && !this.#from) return this.#beginFilm();
        this.#endFilm();
        return this.#open();
      }
      const empty = setTimeout(() => this.#frame || this.#fail(this.#nothing()), EMPTY_MS);
      signal.addEventListener("abort", () => clearTimeout(empty));
    }

    /** The height of the element with its border, until the lab says another one. */
    #height() {
      if (this.#undoFilm) return this.#heightOfFilm();
      // The border is one pixel wide on each side.
      return this.#stageHeight() + BESIDE[this.#isNarrow() ? "narrow" : "wide"] + (this.#hasCaptions() ? CAPTIONS : 0) + 2;
    }

    /** A film has the same height on every page: see crates/embed/film/src/shape.rs. */
    #heightOfFilm() {
      return this.#stageHeight() + BESIDE.wide + CAPTIONS + 2;
    }

    #stageHeight() {
      return STAGES[this.getAttribute("size")] ?? STAGES.medium;
    }

    #isNarrow() {
      return this.clientWidth - 2 < NARROW;
    }

    #beginFilm() {
      this.#undoFilm = new AbortController();
      this.#slot.style.minHeight = `${this.#height()}px`;
      watchFilm(this, {
        signal: this.#undoFilm.signal,
        // A lab that is loading already has the size of the film.
        isWanted: () => this.#frame === null,
        onFilm: (film) => this.#showFilm(film),
        onFailure: (why) => this.#doWithoutFilm(why),
      });
    }

    /** @param {string} why */
    #doWithoutFilm(why) {
      // The film of the other width still works.
      if (this.#player) return;
      const instead = hasSimulator(this) ? "The simulator loads instead." : "Draw it again.";
      console.warn(`recraft-lab: The film ${this.getAttribute("film")} is not shown, because ${why}. ${instead}`, this);
      this.#endFilm();
      this.#open();
      this.#deck.update();
    }

    /** @param {import("./element/film-file.js").Film} film */
    #showFilm(film) {
      const code = this.getAttribute("code") ?? this.#inside()?.textContent ?? "";
      if (!isFilmOf(film, this, code)) throw new Error("it was drawn of another scenario, or with other options");
      const step = this.#player?.stop.step ?? this.#fromStep ?? Number(this.getAttribute("step") ?? film.firstStep);
      if (!film.stops.some((stop) => stop.step === step)) throw new Error(`it has no step ${step}`);
      const onNeed = hasSimulator(this) ? () => this.#loadProgram() : null;
      const player = new FilmPlayer(film, { step, onNeed, onChange: () => this.#deck.update() });
      player.element.style.height = `${this.#height()}px`;
      // With the focus, a button would take the keys of the page. A click that a key has made has no `detail`.
      player.element.addEventListener("click", ({ detail }) => {
        if (detail > 0 && this.getAttribute("keys") === "page") /** @type {HTMLElement} */ (this.shadowRoot.activeElement)?.blur();
      });
      const previous = this.#player;
      this.#player = player;
      this.#fromStep = undefined;
      if (this.title) player.element.ariaLabel = this.title;
      this.#followTheme();
      this.shadowRoot.adoptedStyleSheets = [sheet, ...player.sheets];
      this.#before.after(player.element);
      if (previous) player.replace(previous);
      this.#before.className = "before gone";
      const isNeeded = player.stop.needsProgram === "here" && this.getAttribute("start") !== "press";
      if (hasSimulator(this) && (this.#isWaitedFor || isNeeded)) {
        if (isNeeded) player.say("loading");
        this.#open();
      } else if (!this.#hasSaidReady) {
        // The element cannot know of listeners that were added before its script ran. They can call its methods now.
        this.#hasSaidReady = true;
        this.#tell("ready", {});
      }
    }

    /** Loads the program behind the film at once. */
    async #loadProgram() {
      // The film can still be fading after the lab has taken over.
      if (!this.#player || !hasSimulator(this)) return;
      if (this.#isStalled) this.#closeFrame(new Error("The lab does not respond."));
      this.#player.say("loading");
      if (!this.#frame) this.#open();
      // The frame is not there if its address is wrong.
      if (!this.#frame) return;
      this.#stall ||= setTimeout(() => {
        this.#isStalled = true;
        this.#player?.say("failed");
      }, STALL_MS);
      try {
        await this.#wake();
        // Any request starts the program.
        this.#post({ type: "state" });
      } catch {
        // The frame was removed in the meantime.
      }
    }

    /** Brings the lab to the caption of the film, and shows it in its place. The reader can use the film until then. */
    async #takeOver() {
      const player = this.#player;
      // On a slow line, this takes longer than a request would wait.
      await this.#whenStarted();
      await this.#tellOwn();
      let stop, state;
      do {
        await player.whenStill();
        stop = player.stop;
        state = await this.#ask({ type: "step", to: stop.step });
      } while (player.isMoving || stop !== player.stop);
      if (player !== this.#player) return;
      if (state.hash !== stop.hash) console.warn("recraft-lab: The film is from another version of the lab. Draw it again.", this);
      this.#fadeToLab(player);
      if (player.wantsNext) await this.#ask({ type: "step", to: "caption" });
    }

    /** Waits until the program of this frame has started. @returns {Promise<void>} */
    #whenStarted() {
      const { signal } = this.#undoFrame;
      return new Promise((resolve, reject) => {
        this.#onStart = resolve;
        signal.addEventListener("abort", () => reject(signal.reason), { once: true });
      });
    }

    /** @param {FilmPlayer} player */
    #fadeToLab(player) {
      const hasFocus = player.element.matches(":focus-within");
      this.#player = null;
      this.#undoFilm.abort();
      this.#undoFilm = null;
      this.#frame.inert = false;
      this.#reveal();
      if (hasFocus) this.#frame.focus();
      player.leave();
      this.#deck.update();
    }

    /** @returns {import("./element/deck.js").Progress} */
    #progress() {
      if (this.#player) return this.#player.progress;
      const none = { source: null, position: 0, lastPosition: 0 };
      if (this.#wrong || this.#cannotStart) return none;
      const isLoading = !this.#moment || this.#moment.position === null || (this.hasAttribute("at") && !this.#hasTold);
      const playsByItself = !this.#isWritten() && flag(this, "play") !== null;
      if (isLoading) return { ...none, needsMore: this.#hasCaptions() && !playsByItself && flag(this, "autoplay") === null };
      // A lab of an earlier version has no positions.
      return { ...none, ...this.#moment, source: this.#frame };
    }

    /** @param {boolean} isWaiting */
    #waitInDeck(isWaiting) {
      this.#waits.textContent = isWaiting ? this.#words.loading : "";
      // Each response updates the deck, so the program is asked only once.
      if (!isWaiting || (this.#frame && this.#frame === this.#woken)) return;
      if (this.#player) this.#loadProgram();
      else if (this.#frame) this.#ask({ type: "state" }).catch(() => {});
      this.#woken = this.#frame;
    }

    #endFilm() {
      this.#undoFilm?.abort();
      this.#player?.element.remove();
      this.#undoFilm = this.#player = null;
      this.#slot.style.minHeight = "";
    }

    /** A script of the page needs the program. It loads as in a figure without a film. */
    #awaitProgram() {
      this.#isWaitedFor = true;
      if (this.#player && !this.#frame && hasSimulator(this)) this.#open();
    }

    /** What only the frame needs of its address. @param {URLSearchParams} query */
    #addLooks(query) {
      const language = /** @type {HTMLElement | null} */ (this.closest("[lang]"))?.lang;
      if (this.#player) {
        const { film, stageHeight } = this.#player;
        query.set("lang", film.language);
        query.set("film", [film.width, film.height, stageHeight, this.#height() - 2].join("-"));
      } else if (language && this.#hasOwnCaptions()) {
        // The buttons stand beside the author's words, which the lab does not translate.
        query.set("lang", language);
      }
    }

    /** The page inside the npm package, if this figure uses it. */
    #packedPage() {
      if (this.hasAttribute("src")) return undefined;
      // A sandboxed frame can load separate files only from a host that sends CORS headers.
      if (siteSimulator() && !this.#isSandboxed()) return undefined;
      return globalThis[PACKED];
    }

    /** Adds the frame. */
    #open() {
      if (!hasSimulator(this)) return this.#fail(noSimulatorError(), noSimulatorText(this.closest("[lang]")?.getAttribute("lang") ?? "en"));
      const address = this.#address();
      this.#addLooks(address.searchParams);
      // A lab that was moved goes on at its moment.
      if (this.#from) address.searchParams.delete("step");
      this.#scheme = this.#chosenTheme();
      if (this.#scheme !== "auto") address.searchParams.set("theme", this.#scheme);
      this.#origin = address.origin;
      const frame = document.createElement("iframe");
      frame.slot = "frame";
      frame.title = this.getAttribute("title") || "ReCraft Lab";
      frame.loading = "lazy";
      frame.allow = "fullscreen; clipboard-write";
      if (this.#isSandboxed()) {
        frame.setAttribute("sandbox", flag(this, "sandbox") || "allow-scripts allow-popups allow-popups-to-escape-sandbox");
      }
      const height = this.getAttribute("size") === "fill" ? "100%" : `${this.#height()}px`;
      for (const [name, value] of Object.entries({
        all: "initial",
        display: "block",
        width: "100%",
        height,
        border: "1px solid rgb(127 127 127 / 35%)",
        "border-radius": "8px",
        "box-sizing": "border-box",
        "color-scheme": "light dark",
      })) {
        frame.style.setProperty(name, value, "important");
      }
      if (address.protocol === "file:") {
        return this.#fail({
          code: "frame",
          message:
            "The lab is a file on your disk, and browsers do not start it from there. Open your page through a local web server, or set src to the URL of a hosted lab.",
        });
      }
      // Some hosts answer with another address, and drop the options. The name of a frame stays.
      frame.name = `${address.search}&embed=1`;
      const packed = this.#packedPage();
      this.#frame = frame;
      this.#listen();
      // A copy of the page can contain the frame of the element that was copied.
      this.querySelectorAll(":scope > iframe[slot=frame]").forEach((old) => old.remove());
      if (packed) {
        this.#slot.style.minHeight = height;
        this.#draw(packed, this.#stageHeight());
        this.#reach = () => {
          this.#reach = null;
          this.append(frame);
          packed.open(frame, address.hash).catch((error) => this.#fail({ code: "frame", message: error.message }));
        };
      } else {
        frame.src = address.href;
        this.append(frame);
      }
      if (this.#player) {
        frame.inert = true;
        frame.style.setProperty("opacity", "0", "important");
        this.#takingOver = this.#takeOver();
        this.#takingOver.catch((error) => frame === this.#frame && this.#fail(error));
        return;
      }
      if (this.#hasPoster()) frame.style.setProperty("visibility", "hidden", "important");
      else if (this.#keeps()) frame.style.setProperty("opacity", "0", "important");
      // A scenario of the author's own runs when the lab has started.
      if (this.#isWritten() || this.hasAttribute("at") || this.#from || this.#level) this.#ready.then(() => this.#tellOwn()).catch(() => {});
    }

    /** Shows the first moment of a library scenario. The page itself, which draws it elsewhere, is not loaded yet. */
    async #draw(packed, stage) {
      const name = this.getAttribute("scenario") ?? this.getAttribute("preset");
      const frame = this.#frame;
      const address = await packed.picture(name, this.#scheme);
      if (!address || frame !== this.#frame) return;
      frame.name += `&picture=${encodeURIComponent(address)}`;
      const picture = document.createElement("img");
      picture.className = "picture";
      picture.alt = "";
      picture.height = stage;
      picture.src = address;
      this.#inner.replaceChildren(picture);
    }

    /** Whether the run probably has captions. A file is not there yet, but people write most of them with captions. */
    #hasCaptions() {
      const controls = this.getAttribute("controls");
      if (controls !== null && !/\b(all|few|caption)\b/.test(controls)) return false;
      const text = this.getAttribute("code") ?? this.#inside()?.textContent;
      if (text !== undefined) return SAYS.test(text);
      const isLinked = /\b(scenario|lesson|practice)=/.test(this.getAttribute("link"));
      return ["href", "scenario", "lesson"].some((name) => this.hasAttribute(name)) || isLinked;
    }

    #hasOwnCaptions() {
      if (partsOf(this.getAttribute("link")).hash.startsWith("scenario=")) return true;
      return this.#isWritten() && !this.hasAttribute("trace") && this.#hasCaptions();
    }

    /** Whether the author has named or written a run. */
    #hasRun() {
      return RUNS.some((name) => this.hasAttribute(name)) || this.#inside() !== null;
    }

    /** What to say about an element without a run. */
    #nothing() {
      const unknown = this.getAttributeNames().find((name) => !WATCHED.includes(name) && !COMMON.test(name));
      const first = unknown ? `It has no attribute “${unknown}”.${suggestion(unknown, WATCHED)}` : "It does not say what to show.";
      return { code: "field", message: `${first} Write scenario="merge", preset="five" or a scenario of your own into <recraft-lab>.` };
    }

    /** Whether the author has written a scenario (in an attribute, in a file, or inside the element), or has a log to show. */
    #isWritten() {
      return ["code", "href", "trace"].some((name) => this.hasAttribute(name)) || this.#inside() !== null;
    }

    /** The scenario inside the element. Some Markdown tools put each line into a paragraph of its own: then it stands after the element's. */
    #inside() {
      const next = (this.closest("p") ?? this).nextElementSibling;
      return [...this.children].find(isScenario) ?? (isScenario(next) ? next : null);
    }

    async #text() {
      if (this.hasAttribute("code")) return this.getAttribute("code");
      return this.#inside()?.textContent ?? this.#file(this.getAttribute("href"));
    }

    async #file(address) {
      const { href } = new URL(address, document.baseURI);
      const response = await fetch(href).catch(() => null);
      if (!response?.ok) throw Object.assign(new Error(`The file ${href} cannot be loaded.`), { code: "file" });
      return response.text();
    }

    /** Loads the author's own run, once. What the page asks must wait for it. */
    #tellOwn() {
      const frame = this.#frame;
      this.#told ??= this.#loadOwn().then(
        () => {
          this.#hasTold = true;
          this.#deck.update();
        },
        (error) => {
          if (frame === this.#frame) this.#fail(error);
          throw error;
        },
      );
      return this.#told;
    }

    async #loadOwn() {
      const from = this.#from;
      // A step would have stopped by itself.
      const playsOn = from ? from.playing && !from.stepping : undefined;
      // A run with captions begins at the first one, and a log at its first broken rule, unless a moment is given.
      const ms = from?.ms ?? milliseconds(this.getAttribute("at"));
      if (this.#level) await this.#ask({ type: "events", level: this.#level });
      if (this.#isWritten()) {
        const autoplays = flag(this, "autoplay") !== null && !wantsNoMotion();
        const what = this.hasAttribute("trace") ? { trace: await this.#file(this.getAttribute("trace")) } : { code: (await this.#text()).trim() };
        // A film proves that the text is the one that its author has written.
        if (!this.#player && MARKUP.test(what.code) && SCENARIO.test(what.code)) throw this.#changed(what.code);
        await this.#ask({ type: "load", ...what, ms, play: playsOn ?? (autoplays || flag(this, "play") !== null) });
      } else {
        const link = this.getAttribute("link");
        // The run is in the address of the frame. Only a link is also sent as a request, because its answer comes when the run has loaded.
        if (partsOf(link).hash.startsWith("r=")) await this.#ask({ type: "load", link });
        if (from || (ms !== undefined && this.hasAttribute("scenario"))) await this.#ask({ type: "seek", ms });
        if (playsOn) await this.#ask({ type: "play" });
        return;
      }
      this.#reveal();
    }

    /** What to say about a text that is no longer what its author has written. */
    #changed(text) {
      const [found] = MARKUP.exec(text);
      const message = `A Markdown tool has changed this scenario: it contains “${found}”. Write an empty line between <recraft-lab> and <script>, and no spaces before them.`;
      return Object.assign(new Error(message), { code: "scenario" });
    }

    /** Shows the lab in the place of what the author has put inside. */
    #reveal() {
      // A film stays until the lab has come to its caption.
      if (this.#player) return;
      this.#before.className = "before gone";
      if (this.shadowRoot.activeElement === this.#start) this.#frame?.focus();
      this.#start.hidden = true;
      this.#frame?.style.removeProperty("visibility");
      this.#frame?.style.removeProperty("opacity");
    }

    /** Shows what is wrong instead of another run. What the author has put inside stays. */
    #fail(error, said = `${this.#words.problem}\n${error.message}`) {
      if (this.#asked === null) return;
      this.#deck.update();
      if (this.#player) {
        // The film still works, and the reader can try again.
        this.#player.say("failed");
        this.#report(error);
        return this.#closeFrame(error);
      }
      this.#wrong = Object.assign(new Error(error.message), { code: error.code });
      this.#slot.hidden = true;
      this.#start.hidden = true;
      this.#before.className = "before alone";
      // The frame reports an error twice: as an event, and in its answer.
      if (this.#problem.textContent === said) return;
      this.#problem.textContent = said;
      this.#report(error);
    }

    /** Says below the lab what its author must correct. @param {{ code: string, message: string }} error */
    #warn(error) {
      this.#warnings.append(`${error.message}\n`);
      this.#report(error);
    }

    /** Tells the author, in the console and in the page's own script. */
    #report({ code, message }) {
      console.error("recraft-lab:", message, this);
      this.#tell("error", { code, message });
    }

    #mend() {
      if (!this.#wrong) return;
      this.#wrong = null;
      this.#slot.hidden = false;
      this.#reveal();
      this.#problem.textContent = "";
    }

    #end() {
      this.#undo?.abort();
      this.#closeFrame(new Error("The lab was removed from the page."));
      this.#endFilm();
      this.#fromStep = undefined;
      this.#hasSaidReady = false;
      this.#inner.replaceChildren();
      this.#warnings.replaceChildren();
      this.#mend();
      this.#before.className = "before";
      this.#asked = this.#from = null;
      this.#ready = new Promise((resolve) => (this.#isReady = resolve));
    }

    /** Removes the frame. The requests that wait for it fail with this error. @param {{ code?: string, message: string }} why */
    #closeFrame({ code, message }) {
      const error = Object.assign(new Error(message), { code });
      this.#undoFrame?.abort(error);
      this.#frame?.remove();
      clearTimeout(this.#silence);
      clearTimeout(this.#stall);
      this.#stall = 0;
      this.#frame = this.#reach = this.#told = this.#moment = this.#takingOver = null;
      this.#isThere = this.#isHeard = this.#hasTold = this.#cannotStart = this.#isStalled = false;
      for (const { reject } of this.#waiting.values()) reject(error);
      this.#waiting.clear();
    }

    #watchTheme() {
      const { signal } = this.#undo;
      matchMedia("(prefers-color-scheme: dark)").addEventListener("change", () => this.#followTheme(), { signal });
      const watcher = new MutationObserver(() => {
        this.#followTheme();
        // Some pages fade from one theme to the other.
        setTimeout(() => this.#followTheme(), 400);
      });
      for (const node of [document.documentElement, document.body]) watcher.observe(node, { attributes: true });
      signal.addEventListener("abort", () => watcher.disconnect());
    }

    #listen() {
      this.#undoFrame = new AbortController();
      const { signal } = this.#undoFrame;
      addEventListener("message", (event) => this.#hear(event), { signal });
      // A click in the lab would take the keyboard from the page. Then the keys would no longer show the next slide. The key Tab still moves into the lab.
      let tabbed = 0;
      addEventListener("keydown", ({ key, timeStamp }) => key === "Tab" && (tabbed = timeStamp), { signal, capture: true });
      addEventListener(
        "blur",
        ({ timeStamp }) => {
          // In a deck, the frame says when it does not need the keys. But it cannot say anything before it has loaded.
          const keepsKeys = this.getAttribute("keys") === "page" || (this.#deck.isActive && !this.#isHeard);
          if (!keepsKeys || timeStamp - tabbed < 100) return;
          setTimeout(() => document.activeElement === this.#frame && this.#frame.blur());
        },
        { signal },
      );
      // In print, the author's picture replaces the lab, if there is one.
      addEventListener("beforeprint", () => this.#slot.classList.toggle("replaced", this.#hasPicture()), { signal });
      const wait = (ms) => {
        clearTimeout(this.#silence);
        if (!this.#isHeard) this.#silence = setTimeout(() => this.#fail(this.#silent()), ms);
      };
      // The event also comes for a page that does not exist. Firefox does not report a blocked frame, so the reader's first look counts, too.
      const look = new IntersectionObserver(([{ isIntersecting }]) => {
        if (!isIntersecting) return;
        look.disconnect();
        settled(this).then(() => this.#reach?.());
        if (!this.#isThere) wait(PATIENCE_MS);
      });
      look.observe(this);
      signal.addEventListener("abort", () => look.disconnect());
      this.#frame.addEventListener(
        "load",
        () => {
          // Without an address, a frame loads an empty page.
          if (!this.#frame?.src) return;
          this.#isThere = true;
          wait(SILENCE_MS);
        },
        { signal },
      );
    }

    #hear({ source, origin, data }) {
      if (!this.#frame || source !== this.#frame.contentWindow || !data || data.recraft !== VERSION) return;
      // The origin of a sandboxed frame is `null`.
      if (origin !== this.#origin && !(origin === "null" && this.#frame.hasAttribute("sandbox"))) return;
      if (!this.#isHeard) this.#greet();
      this.#deck.update();
      if (data.type === "answer") {
        const waits = this.#waiting.get(data.id);
        this.#waiting.delete(data.id);
        if (data.ok) this.#moment = data.state;
        if (data.ok) waits?.resolve(data.state);
        else waits?.reject(Object.assign(new Error(data.error?.message), { code: data.error?.code }));
      } else if (data.type === "height") {
        const height = Math.min(Math.max(Number(data.height) || 0, 120), HEIGHT_MAX);
        // The border is one pixel high above and below.
        this.#frame.style.setProperty("height", height + 2 + "px", "important");
      } else if (data.type === "words") {
        for (const name of Object.keys(this.#words)) this.#words[name] = String(data[name]);
        this.#start.textContent = `▶ ${this.#words.start}`;
        this.#start.hidden = !this.#hasPoster();
      } else if (data.type === "ready") {
        this.#isReady();
        if (!this.#isWritten() && !this.#slot.hidden) this.#reveal();
        if (!this.#hasSaidReady) this.#tell("ready", {});
        this.#onStart();
      } else if (data.type === "error") {
        if (data.shown) this.#warn(data.error);
        else this.#fail(data.error);
      } else if (data.type === "moment") {
        this.#moment = data.moment;
      } else if (data.type === "failed") {
        this.#cannotStart = true;
      } else if (data.type === "pressed") {
        this.#deck.takeKeysBack(this.#frame);
      } else if (data.type === "clock") {
        this.#tell("clock", data.clock);
      } else if (data.type === "events") {
        for (const event of data.events) this.#tell("event", event);
      }
    }

    #tell(name, detail) {
      this.dispatchEvent(new CustomEvent("recraft-" + name, { detail }));
    }

    #chosenTheme() {
      const theme = this.getAttribute("theme");
      if (["light", "dark", "contrast"].includes(theme)) return theme;
      return theme === "system" ? "auto" : isDark(this) ? "dark" : "light";
    }

    #followTheme() {
      if (!this.#frame && !this.#player) return;
      const theme = this.#chosenTheme();
      if (this.#player) this.#player.element.style.colorScheme = theme === "auto" ? "light dark" : theme;
      if (theme === this.#scheme) return;
      this.#scheme = theme;
      if (this.#isHeard) this.#post({ type: "theme", theme });
    }

    /** The frame says something for the first time: it is a lab. */
    #greet() {
      this.#isHeard = true;
      clearTimeout(this.#silence);
      this.#mend();
      if (!this.#keeps()) this.#reveal();
      // The theme can have changed since the frame got its address.
      this.#post({ type: "theme", theme: this.#scheme });
    }

    #silent() {
      const { origin, pathname, protocol } = new URL(this.#frame.src || document.baseURI);
      const message =
        protocol === "blob:"
          ? "The browser does not start the lab. The Content-Security-Policy of your page must have blob: in frame-src, and data: in script-src."
          : `There is no answer from ${origin}${pathname}. Check whether this URL opens in the browser, and whether the Content-Security-Policy of your page has it in frame-src.`;
      return { code: "frame", message };
    }

    /** Whether what is inside stays until the lab shows its run. */
    #keeps() {
      return this.#hasPicture() && (this.getAttribute("start") !== "press" || this.#hasPoster());
    }

    /** Whether the author has put a picture or a text inside, which stays until the reader starts the run. */
    #hasPoster() {
      return !this.#player && this.getAttribute("start") === "press" && (this.#isWritten() || this.hasAttribute("link")) && this.#hasPicture();
    }

    #hasPicture() {
      return [...this.children].some((child) => child !== this.#frame && child.slot !== "steps" && child.localName !== "script");
    }

    #isSandboxed() {
      return flag(this, "sandbox") !== null;
    }

    #post(message) {
      const to = this.#frame.hasAttribute("sandbox") ? "*" : this.#origin;
      this.#frame.contentWindow.postMessage({ recraft: VERSION, ...message }, to);
    }

    /** Resolves when the lab has started: the reader has looked at it or pressed it, or the page has sent a request. */
    get ready() {
      if (!hasSimulator(this)) return Promise.reject(noSimulatorError());
      this.#awaitProgram();
      return this.#ready;
    }

    /** A page that listens to the lab needs its program. */
    addEventListener(type, listener, options) {
      super.addEventListener(type, listener, options);
      if (type === "recraft-ready") this.#hasSaidReady = false;
      if (String(type).startsWith("recraft-")) this.#awaitProgram();
    }

    /**
     * Sends a request of the message API. Returns the state after it, or fails with an error that has a `code`. If the author's run cannot be
     * shown, the page can only load another one.
     */
    async ask(message) {
      if (!hasSimulator(this)) throw noSimulatorError();
      if (message.type !== "state") this.#deck.leaveToScript();
      return this.#request(message);
    }

    async #request(message) {
      if (document.readyState === "loading") {
        await new Promise((done) => document.addEventListener("DOMContentLoaded", done, { once: true }));
      }
      if (this.#player) {
        // The answer has the state at the caption that the reader sees.
        this.#player.skip();
        this.#loadProgram();
        await withPatience(this.#takingOver);
      } else if (this.#undoFilm) {
        this.#endFilm();
        this.#open();
      }
      if (this.#asked !== null && !this.#frame && !this.#hasRun()) {
        // An element without a run of its own shows the run that the page loads.
        if (message.type !== "load") throw Object.assign(new Error(this.#nothing().message), { code: "field" });
        this.#mend();
        this.#open();
      }
      // A frame that has nothing to show can only load another run.
      if (this.#wrong && (!this.#isHeard || !["load", "events"].includes(message.type))) throw this.#wrong;
      const own = this.#frame ? this.#tellOwn() : null;
      if (message.type !== "load") await own;
      else await own?.catch(() => {});
      if (message.type === "load") this.#warnings.replaceChildren();
      const state = await this.#ask(message);
      if (message.type === "load") this.#mend();
      return state;
    }

    async #ask(message) {
      if (!this.#frame) throw new Error("The lab is not in the page, or was removed from it.");
      await this.#wake();
      if (!this.#frame?.contentWindow) throw new Error("The lab was removed from the page.");
      const id = this.#next++;
      const answer = new Promise((resolve, reject) => this.#waiting.set(id, { resolve, reject }));
      this.#post({ ...message, id });
      const patience = setTimeout(() => {
        this.#waiting.get(id)?.reject(new Error("The lab does not respond."));
        this.#waiting.delete(id);
      }, PATIENCE_MS);
      return answer.finally(() => clearTimeout(patience));
    }

    /** Lets the frame load its document, and waits for it. Earlier messages would be lost. */
    #wake() {
      this.#frame.loading = "eager";
      this.#reach?.();
      if (this.#isThere) return;
      const { signal } = this.#undoFrame;
      return new Promise((resolve, reject) => {
        this.#frame.addEventListener("load", () => this.#isThere && resolve(undefined));
        signal.addEventListener("abort", () => reject(signal.reason), { once: true });
      });
    }

    load(what) {
      return this.ask({ type: "load", ...what });
    }
    play(speed) {
      return this.ask({ type: "play", speed });
    }
    pause() {
      return this.ask({ type: "pause" });
    }
    setSpeed(speed) {
      return this.ask({ type: "speed", speed });
    }
    seek(ms) {
      return this.ask({ type: "seek", ms });
    }
    step(to) {
      return this.ask({ type: "step", to });
    }
    command(line) {
      return this.ask({ type: "command", line });
    }
    until(condition) {
      return this.ask({ type: "until", line: condition });
    }
    state() {
      return this.ask({ type: "state" });
    }
    events(level = "milestones") {
      this.#level = level;
      return this.ask({ type: "events", level });
    }
  }

  // These attributes have the same names as methods. React and Vue set a property instead of an attribute if there is one with its name.
  for (const name of ["play", "load", "step"]) {
    const method = RecraftLab.prototype[name];
    Object.defineProperty(RecraftLab.prototype, name, {
      configurable: true,
      get: () => method,
      set(value) {
        if (value === false || value === null || value === undefined) this.removeAttribute(name);
        else this.setAttribute(name, value === true ? "" : value);
      },
    });
  }

  if (!customElements.get("recraft-lab")) customElements.define("recraft-lab", RecraftLab);
})();
