// The types of <recraft-lab> and of the messages that it exchanges with its frame. docs/embedding-api.md says what they mean.

/** The message API, version 1. Times are in simulated milliseconds. */
export type Request =
  | ({ type: "load"; ms?: number; play?: boolean } & What)
  | { type: "play"; speed?: number }
  | { type: "pause" }
  | { type: "speed"; speed: number }
  | { type: "seek"; ms: number }
  | { type: "step"; to?: Step }
  | { type: "position"; to: number }
  | { type: "command"; line: string }
  | { type: "until"; line: string }
  | { type: "state" }
  | { type: "events"; level: Level }
  | { type: "theme"; theme: "auto" | "light" | "dark" | "contrast" };

/** What the lab can load. A link is a whole address, or only the part after its `#`. Without `ms`, the lab shows the moment of the link. */
export type What = { preset: Preset; seed?: number } | { scenario: string } | { code: string } | { link: string } | { trace: string };

export type Preset = "three" | "five" | "seven" | "figure-3" | "five-by-five" | "ten-by-ten" | "hundred";

/** `caption` and `caption-back` go to the next and the previous caption of a scenario. A number goes to this caption, counted from 1. */
export type Step = "next" | "back" | "milestone" | "start" | "caption" | "caption-back" | number;

/** Which events the lab reports without a request. */
export type Level = "none" | "milestones" | "all";

/** A message to the frame. */
export type ToLab = { recraft: 1; id?: number | string } & Request;

/** A message from the frame. */
export type FromLab = { recraft: 1 } & (
  | { type: "ready" }
  | { type: "pressed" }
  | { type: "failed" }
  | { type: "height"; height: number }
  | { type: "words"; start: string; loading: string; problem: string }
  | { type: "moment"; moment: Clock }
  | { type: "error"; error: { code: Code; message: string }; shown: boolean }
  | { type: "clock"; clock: Clock }
  | { type: "events"; events: LabEvent[] }
  | { type: "answer"; id: number | string | null; to: string; ok: true; state: State }
  | { type: "answer"; id: number | string | null; to: string; ok: false; error: { code: Code; message: string } }
);

export type Code =
  "version" | "type" | "field" | "too-long" | "too-many" | "too-far" | "unknown" | "impossible" | "scenario" | "link" | "trace" | "file" | "frame";

export interface Clock {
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
  /** How far the reader is on the way through the captions, counted from 0. It is `null` while the run loads. */
  position: number | null;
  /** Where this way ends. It is 0 if no captions wait for the reader. */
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
  seq: number;
  ms: number;
  kind: "election" | "log" | "commit" | "members" | "split" | "merge" | "catch-up" | "client" | "fault" | "check";
  name: EventName;
  /** The node that the event is about. */
  node: string | null;
  /** The epoch and term of the event. */
  epoch: number | null;
  term: number | null;
  client: string | null;
  text: string;
  milestone: boolean;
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
  /** The lab cannot be shown, or the run does not go as its scenario expects. The element shows the same message. */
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
  link?: string;
  /** The address of the figure's film. The build of your site writes it, or `recraft-lab film`. */
  film?: string;
  /** `all`, `few`, `none`, or some of `title,caption,play,step,timeline,speed,clock,tools`. */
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

/** `<recraft-lab>`. Every method returns the state after it, or fails with a {@link LabError}. */
export interface RecraftLab extends HTMLElement {
  readonly ready: Promise<void>;
  ask(message: Request): Promise<State>;
  load(what: What & { ms?: number; play?: boolean }): Promise<State>;
  play(speed?: number): Promise<State>;
  pause(): Promise<State>;
  setSpeed(speed: number): Promise<State>;
  seek(ms: number): Promise<State>;
  step(to?: Step): Promise<State>;
  command(line: string): Promise<State>;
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
}

declare global {
  interface WindowEventMap {
    "recraft-result": CustomEvent<Result>;
  }
  interface HTMLElementTagNameMap {
    "recraft-lab": RecraftLab;
  }
}
