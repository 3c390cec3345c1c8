// Types for the `<raft-glass>` element and version 1 of its API. See docs/embedding.md.

// @ts-ignore: React is optional. Without its types, the JSX declarations at the end have no effect.
import type { DetailedHTMLProps, HTMLAttributes } from 'react';

/** The result of a call. Calls never throw, and their promises never reject. */
export type Answer<T = null> =
  | { ok: true; value: T }
  | { ok: false; error: { code: string; message: string } };

/** The element's attributes, which are also the URL parameters of `embed.html` and the options of `load`. */
export interface Options {
  /** The ID of a built-in lesson or challenge, such as `07-when-logs-disagree`. `01` to `08` also work. */
  lesson?: string;
  /** A built-in path (`hour`, `wrong` or `etcd`), or a list of lessons and cards: `01:whose-log..committed,26`. */
  path?: string;
  /** The ID of a built-in scenario, such as `figure-8`. */
  scenario?: string;
  /** The URL of a script, a trace or a lesson directory, relative to the host page. */
  src?: string;
  /** A shared run, `#r1.…`. */
  link?: string;
  /** The script mark or lesson card to start at. */
  mark?: string;
  /** The position to start at, or in a lesson the card number, from 1. */
  step?: number | string;
  seed?: number | string;
  /** The cluster size in the default scenario, 1 to 9. */
  nodes?: number | string;
  probe?: 'term-hint' | 'last-index' | 'decrement';
  /** Turns Predict on. A list such as `hint,next` limits the kinds of question, also in a practice set. */
  predict?: boolean | string;
  /** With `predict` and `link`, which question of the link's step to open, counted from 1. */
  question?: number | string;
  /** With `path`, the slide to start at, counted from 1. */
  slide?: number | string;
  /** The seed of a practice set. */
  practice?: number | string;
  /** The version of the practice set, as in its result link. */
  v?: number | string;
  /** The number of the attempt at the practice set, as in its result link. */
  attempt?: number | string;
  /** The answers to the practice set so far, as in its result link. */
  answers?: string;
  /** The `state` of an earlier result, to resume from. If it is set, even to `''`, the browser stores no progress. */
  state?: string;
  depth?: 'etcd' | 'paper';
  /** The diagram of the main pane. `storage` implies the etcd view. */
  diagram?: 'logs' | 'storage' | 'backoff' | 'network';
  /** The nodes that the diagram draws in full, such as `1,3`. */
  'focus-nodes'?: string;
  /** The layers that the diagram leaves out, such as `applied,ready`. */
  hide?: string;
  /** Shows only a figure of these steps, such as `'40..55'`. With `call` or `diagram: 'backoff'`, it needs no range. */
  figure?: string | boolean;
  /** The caption of a figure, as plain text. */
  caption?: string;
  /** The tab to open. The default is the tab of `call` or `field`, if one is set. */
  tab?: 'network' | 'history' | 'calls' | 'message' | 'progress' | 'node' | 'quorum' | 'clients' | 'chart' | 'safety';
  /** The call to select: `MaybeDecrTo`, or `send:2` for the second call of `send` in the step. */
  call?: string;
  /** The field to select, optionally after a node: `n3.raftLog.unstable.offset`. */
  field?: string;
  /** Any of `network logs progress explain time client`. The default is all except `network` and `progress`. */
  panes?: string;
  controls?: 'full' | 'mini' | 'none';
  theme?: 'auto' | 'light' | 'dark' | 'projector';
  /** `en` or `zh`. The default is the language of the host page. */
  locale?: string;
  autoplay?: boolean | string;
  /** A multiple of real time, from 0.015625 (1/64) to 8. */
  speed?: number | string;
  readonly?: boolean | string;
}

export interface NodeState {
  id: number;
  up: boolean;
  role: 'StateFollower' | 'StatePreCandidate' | 'StateCandidate' | 'StateLeader';
  term: number;
  /** The node that this node voted for, or 0 for none. */
  vote: number;
  /** The leader that this node knows of, or 0 for none. */
  lead: number;
  first: number;
  last: number;
  committed: number;
  applied: number;
}

export interface State {
  /** The number of inputs applied so far. */
  position: number;
  /** The number of inputs recorded. */
  length: number;
  /** The virtual time in milliseconds. */
  ms: number;
  playing: boolean;
  marks: { name: string; position: number }[];
  lesson: string | null;
  card: { number: number; of: number; name: string } | null;
  nodes: NodeState[];
  /** The number of invariant violations so far. */
  violations: number;
}

/** The result of a lesson, exam, path, challenge, practice set or exercise so far. */
export interface ActivityResult {
  /** From 0 to 1. Only the first answer to each question counts. */
  score: number;
  complete: boolean;
  /** The URL to hand in, if there is one. */
  link: string | null;
  /** An opaque value for the option `state`. */
  state: string;
}

/** The API that `element.glass(1)` returns. Every call waits until the element is ready. */
export interface Glass {
  readonly version: 1;
  /** Resolves when loading has finished or failed. */
  readonly ready: Promise<Answer<{ version: string }>>;
  /** Opens another run and resolves when it has loaded. Clears the options that selected the previous run. */
  load(options: Options): Promise<Answer>;
  play(): Promise<Answer>;
  pause(): Promise<Answer>;
  step(): Promise<Answer>;
  back(): Promise<Answer>;
  /** Goes to a position or a mark, or in a lesson to a card. */
  seek(place: number | string): Promise<Answer>;
  /** Runs script commands, such as `crash 2`. */
  input(commands: string): Promise<Answer>;
  state(): Promise<Answer<State>>;
  /** Returns a URL fragment that opens the current step, `#r1.…`. */
  link(): Promise<Answer<string>>;
  /** Returns the current step as text (the default) or SVG, or the run as a script. */
  export(kind?: 'text' | 'svg' | 'script' | 'figure'): Promise<Answer<string>>;
}

export class RaftGlass extends HTMLElement {
  glass(version: 1): Glass;
}

/** The element's events. They bubble and cross shadow roots. */
export interface RaftGlassEvents {
  'raftglass-ready': CustomEvent<{ version: string }>;
  'raftglass-step': CustomEvent<{ position: number; length: number; ms: number }>;
  'raftglass-answer': CustomEvent<{ lesson: string; card: string; given: string; right: boolean; revealed: boolean }>;
  'raftglass-goal': CustomEvent<{ lesson: string; inputs: number; link: string | null }>;
  'raftglass-result': CustomEvent<ActivityResult>;
  'raftglass-violation': CustomEvent<{ invariant: string; evidence: string }>;
  'raftglass-error': CustomEvent<{ code: string; message: string }>;
  /** Reports the height in px that the element needs to show all its content. */
  'raftglass-resize': CustomEvent<{ height: number }>;
}

declare global {
  interface HTMLElementTagNameMap {
    'raft-glass': RaftGlass;
  }
  interface HTMLElementEventMap extends RaftGlassEvents {}
}

/** The attributes of the element. */
export interface RaftGlassAttributes extends Options {
  /** Shows a log puzzle instead of a run: `1 2 2 4 / 1 2 3 / 1 2 2`. */
  puzzle?: string;
  loading?: 'lazy' | 'eager';
}

/** Event handlers as JSX props, such as `onraftglass-step`. They need React 19. */
export type RaftGlassEventProps = {
  [Name in keyof RaftGlassEvents as `on${Name}`]?: (event: RaftGlassEvents[Name]) => void;
};

// @ts-ignore: see the import.
declare module 'react' {
  namespace JSX {
    interface IntrinsicElements {
      'raft-glass': DetailedHTMLProps<HTMLAttributes<RaftGlass>, RaftGlass> & RaftGlassAttributes & RaftGlassEventProps;
    }
  }
}
