// The types of <recraft-lab> and of the messages that it exchanges with its frame. docs/embedding.md has an introduction.

/**
 * The message API, version 1. Times are in simulated milliseconds. Each request does the same as the method of {@link RecraftLab}.
 * A request that fails changes nothing. The limits are 65,536 characters per scenario, 10 million per log and 1,000 bytes per command.
 */
export type Request =
  | ({ type: "load"; ms?: number; play?: boolean } & What)
  /** Plays a scenario in the edition of the protocol for which it was written. The element does this for the scenario of a film. */
  | { type: "load"; code: string; edition: number; ms?: number; play?: boolean }
  /** Continues a run from the message `memento` of a frame. The element does this after the page has moved it. */
  | { type: "load"; memento: string; play?: boolean }
  | { type: "play"; speed?: number }
  | { type: "pause" }
  | { type: "speed"; speed: number }
  | { type: "seek"; ms: number }
  | { type: "step"; to?: Step }
  /** Goes to this {@link Clock.position}, and animates the last step when it moves forward. The state has the new position immediately. */
  | { type: "position"; to: number }
  | { type: "command"; line: string }
  | { type: "until"; line: string }
  | { type: "state" }
  | { type: "events"; level: Level }
  | { type: "theme"; theme: "auto" | "light" | "dark" | "contrast" };

/**
 * What the lab can load. `code` is the text of a scenario. A link is a whole URL, or only the part from its `?` or `#`. Without `ms`,
 * the lab shows the moment of the link.
 *
 * `trace` is the text of a Raft cluster's log. The methods and events also work for a log, with these differences:
 * - Many logs lack timestamps, so the lab places events 10 ms apart, starting at 0 ms.
 * - `until` accepts these conditions, with the log's node names: "a1 leads", "a1 follows", "a1 is a candidate", "a1 is a pre-candidate",
 *   "a1 is up", "a1 is down", "c1 has a leader", "violation" and "line 120".
 * - `command` fails with `impossible`, because a log cannot be changed.
 * - The {@link State} has `line`, `text` and `notices`.
 */
export type What = { preset: Preset; seed?: number } | { scenario: string } | { code: string } | { link: string } | { trace: string };

export type Preset = "three" | "five" | "seven" | "figure-3" | "five-by-five" | "ten-by-ten" | "hundred";

/**
 * `milestone` goes to the next important event. `caption` and `caption-back` go to the next and the previous caption of a scenario.
 * A number goes to this caption, counted from 1, and 0 goes to the beginning.
 */
export type Step = "next" | "back" | "milestone" | "start" | "caption" | "caption-back" | number;

/** Which events the lab reports without a request. */
export type Level = "none" | "milestones" | "all";

/** A message to the frame, for pages without the element. The lab accepts messages only from its parent page and its opener. */
export type ToLab = { recraft: 1; id?: number | string } & Request;

/**
 * A message from the frame. An `answer` has the `id` of its request, and the request's type in `to`. `clock` and `events` come only on request.
 * `pressed` follows a click outside the frame's text fields, and `failed` means that the simulator cannot start. `words` has the element's
 * translated labels, and `moment` the playback state. `memento` has the current run with the reader's changes, or `null` for a log or an
 * experiment. Its format is internal, so use a link to save a run. `autoplay` says whether the figure is paused only until it is in view.
 */
export type FromLab = { recraft: 1 } & (
  | { type: "ready" }
  | { type: "pressed" }
  | { type: "failed" }
  | { type: "height"; height: number }
  | { type: "words"; start: string; loading: string; problem: string }
  | { type: "moment"; moment: Clock }
  | { type: "memento"; memento: string | null }
  | { type: "autoplay"; isWaiting: boolean }
  | { type: "error"; error: { code: Code; message: string }; shown: boolean }
  | { type: "clock"; clock: Clock }
  | { type: "events"; events: LabEvent[] }
  | { type: "answer"; id: number | string | null; to: string; ok: true; state: State }
  | { type: "answer"; id: number | string | null; to: string; ok: false; error: { code: Code; message: string } }
);

/**
 * Why a request or a figure has failed.
 * - `version`: `recraft` is not 1.
 * - `type`: the type is unknown.
 * - `field`: a field is missing or invalid.
 * - `too-long`: a string is too long.
 * - `too-many`: there were more than 200 messages in a burst or 100 per second, or a `command` came before the previous one was answered.
 * - `too-far`: the time is past the log's end or more than one simulated minute past `headMs`, or the caption or position does not exist.
 * - `unknown`: no built-in scenario has that name.
 * - `impossible`: the request cannot be carried out in this run.
 * - `scenario`: the scenario or command contains an error.
 * - `link`: the link is incomplete, damaged, too long or from a newer lab, or another `load` interrupted it.
 * - `trace`: the log cannot be read.
 * - `file`: the scenario in `href` cannot be loaded.
 * - `frame`: the lab's URL is wrong or blocked, or the site has only films and no simulator.
 */
export type Code =
  "version" | "type" | "field" | "too-long" | "too-many" | "too-far" | "unknown" | "impossible" | "scenario" | "link" | "trace" | "file" | "frame";

export interface Clock {
  /** The current time. */
  ms: number;
  /** How far the run has been played. */
  headMs: number;
  /** Whether time passes. */
  playing: boolean;
  /** Whether it passes only up to the next caption or event, and then stops by itself. */
  stepping: boolean;
  /** Whether all messages and timers are on hold. Then time passes, but nothing happens. */
  held: boolean;
  /** Simulated seconds in a real second. */
  speed: number;
  /**
   * How far the reader has come, counted from 0. Every caption, question, answer and solution of a challenge counts, including those on
   * optional detours. It is 0 if the run does not stop at captions, and `null` while the run loads.
   */
  position: number | null;
  /** The highest `position`. It is 0 or `null` in the same cases. */
  lastPosition: number | null;
}

export interface State extends Clock {
  /** A string, because a seed can be too large for a number. Empty for a log. */
  seed: string;
  clusters: Cluster[];
  nodes: Node[];
  /** The names of the safety properties that are violated. */
  violations: string[];
  /** Sixteen hexadecimal digits: a hash of the visible state, the same in every browser. Empty for a log. */
  hash: string;
  /** Only for a log: the line of the file, and what happened there. */
  line?: number;
  text?: string;
  /** Only for a log: how it was read, and what was left out. Show these sentences beside `violations`. */
  notices?: string[];
}

export interface Cluster {
  id: string;
  epoch: number;
  term: number;
  members: string[];
  quorum: number;
  leader: string | null;
  commit: number;
  keys: string;
  ended: boolean;
}

export interface Node {
  id: string;
  up: boolean;
  role: "leader" | "candidate" | "pre-candidate" | "follower" | "learner" | "spare" | "down" | "unknown";
  cluster: string | null;
  epoch: number;
  term: number;
  commit: number;
}

/** Use `name`, `node`, `term` and the other fields to find events. `text` is in the reader's language. */
export interface LabEvent {
  /** The number of the event. */
  seq: number;
  ms: number;
  /** Its group in the lab's list of events. */
  kind: "election" | "log" | "commit" | "members" | "split" | "merge" | "catch-up" | "client" | "fault" | "check";
  name: EventName;
  /** The node that the event is about. */
  node: string | null;
  /** The epoch and term of the event. */
  epoch: number | null;
  term: number | null;
  client: string | null;
  text: string;
  /** Whether the event is important. */
  milestone: boolean;
  /** All nodes that are involved. */
  nodes: string[];
  cluster: string | null;
}

/** The same names as in `recraft run --json`. Later versions can have more. */
export type EventName =
  | "became-leader"
  | "stood-for-election"
  | "vote-granted"
  | "vote-refused"
  | "vote-split"
  | "stepped-down"
  | "proposed"
  | "appended"
  | "truncated"
  | "committed"
  | "configuration-committed"
  | "request-accepted"
  | "request-refused"
  | "epoch-entered"
  | "merge-decided"
  | "merge-completed"
  | "client-asked"
  | "client-answered"
  | "message-lost"
  | "crashed"
  | "entries-lost"
  | "restarted"
  | "commanded"
  | "command-failed"
  | "violated"
  | (string & {});

export interface LabError extends Error {
  code?: Code;
}

export interface LabEventMap {
  "recraft-ready": CustomEvent<Record<string, never>>;
  "recraft-clock": CustomEvent<Clock>;
  "recraft-event": CustomEvent<LabEvent>;
  /**
   * The lab cannot be shown, or the run does not go as its scenario expects. The element shows the same message. After a failed `expect` line or
   * a rejected command, the lab shows what actually happened, and the message has the line and the reason.
   */
  "recraft-error": CustomEvent<{ code?: Code; message: string }>;
}

type Flag = boolean | "" | "true" | "false";

/** What can be written into the tag. docs/embedding.md has a table with their meaning. */
export interface LabAttributes {
  scenario?: string;
  lesson?: string;
  preset?: Preset;
  seed?: number | string;
  load?: number | string;
  href?: string;
  code?: string;
  trace?: string;
  /** A time such as `640ms` or `1.5s`. */
  at?: string | number;
  /** The caption or question to begin with, counted from 1. */
  step?: string | number;
  /** A URL of the lab, or the part from its `?` or `#`. */
  link?: string;
  /** The address of the figure's film. The build of your site writes it, or `recraft-lab film`. */
  film?: string;
  /** `all`, `few`, `none`, or some of `title,caption,play,step,timeline,speed,clock,tools`. `tools` includes the buttons of a selected node. */
  controls?: string;
  size?: "small" | "medium" | "large" | "fill";
  theme?: "light" | "dark" | "contrast" | "system";
  layout?: "ring" | "logs";
  lang?: string;
  start?: "view" | "press";
  autoplay?: Flag;
  play?: Flag;
  /** Simulated seconds in a real second, such as `1/20`. */
  speed?: number | string;
  /** The keys stay with the page, and a deck of reveal.js does not step through the figure. */
  keys?: "page";
  sandbox?: Flag | (string & {});
  src?: string;
  title?: string;
}

/**
 * `<recraft-lab>`. Every method returns the state after it, or fails with a {@link LabError}. While the chart of an experiment is showing,
 * only `load` has a visible effect.
 */
export interface RecraftLab extends HTMLElement {
  /** Resolves when the simulator has started. Rejects if `src` is not a valid URL, or if the site has only films. */
  readonly ready: Promise<void>;
  /** Sends any request, such as `{ type: "position", to: 3 }`. */
  ask(message: Request): Promise<State>;
  load(what: What & { ms?: number; play?: boolean }): Promise<State>;
  /** Like **Play**, this releases the messages and timers that a scenario leaves on hold, but does not undo your own `hold everything`. */
  play(speed?: number): Promise<State>;
  pause(): Promise<State>;
  setSpeed(speed: number): Promise<State>;
  seek(ms: number): Promise<State>;
  step(to?: Step): Promise<State>;
  /** Runs one line of the scenario language at the current time. */
  command(line: string): Promise<State>;
  /** Plays until the condition is true, for at most 10 simulated seconds unless it has another limit, such as `within 5s`. */
  until(condition: string): Promise<State>;
  state(): Promise<State>;
  events(level?: Level): Promise<State>;
  addEventListener<K extends keyof LabEventMap>(
    type: K,
    listener: (event: LabEventMap[K]) => void,
    options?: boolean | AddEventListenerOptions,
  ): void;
  addEventListener(type: string, listener: EventListenerOrEventListenerObject, options?: boolean | AddEventListenerOptions): void;
}

/** How far the reader has come in a lesson or a task. The page of the lab sends this to its own window. */
export interface Result {
  kind: "lesson" | "task";
  /** The name in the course, or an empty string. */
  name: string;
  title: string;
  completed: boolean;
  /** From 0 to 1. */
  score: number;
  /** For each question with choices, whether its first answer was right. `null` while it has none. */
  answers: (boolean | null)[];
}

declare global {
  interface WindowEventMap {
    "recraft-result": CustomEvent<Result>;
  }
  interface HTMLElementTagNameMap {
    "recraft-lab": RecraftLab;
  }
}
