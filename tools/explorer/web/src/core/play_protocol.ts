// The requests of a playground, whose run grows while the user adds entries to its story. That run is
// also the session's open run (protocol.ts). A refused request changes nothing.
import type {At, Json, Moment, Opened} from './protocol';

export type Entry = {[key: string]: Json}; // of a scenario's "events"

export type PlayRequest =
  | {do: 'play'; scenario: string; settings?: string[]; challenge?: boolean} // opens it, and runs to its duration
  | {do: 'advance'; until_ns: number; one_step?: boolean} // one step ends at a delivery or a timer
  | {do: 'act'; entry: Entry; at_ns?: number} // by default at the current time
  | {do: 'undo'} // removes the last entry, and returns to its time
  | {do: 'saved'};
export interface PlayAnswers {
  play: Played & Offer;
  advance: Played;
  act: Played;
  undo: Played;
  saved: {scenario: string; digest: string}; // the story until the current time
}

export interface Played {
  opened: Opened; // `end_ns` is the current time
  first_event: number; // the first new one; 0 also replaces all moments and entries
  moments: Moment[]; // new ones
  entries: StoryLine[]; // new ones
  stopped?: {cause: 'violation' | 'limit'; text: string};
  other_violations?: {property: string; reason: string}[]; // of the safety properties that a challenge leaves out
  state: At; // a node is null if it has not changed since the previous response
  controls: NodeControls[];
  messages: InFlight[];
  why_not: (string | null)[]; // for each of the offer's actions
  chosen: number[]; // for each of the offer's settings, its current choice or -1
}
export interface StoryLine {
  at_ns?: number; // absent if the entry has another trigger
  text: string;
  entry: Entry;
}
export interface NodeControls {
  node: string;
  slow: boolean;
  operator?: boolean; // it changes the cluster, and sends no client requests
  busy_with?: string; // an action without a result so far
  timers: {timer: string; set_ns: number; due_ns: number; entry: Entry}[]; // those that can fire
}
export interface InFlight {
  id: string; // "n1>n2#17"
  type: string;
  from: string;
  to: string;
  event: number; // of its sending
  sent_ns: number;
  due_ns: number;
  held: boolean;
  held_ns?: number;
}

export interface Offer {
  speed: number; // virtual nanoseconds per real second
  can_slow: boolean;
  actions: Action[];
  settings: {name: string; choices: {text: string; setting?: string; entry?: Entry}[]}[];
  properties: {name: string; about: string}[]; // those that are checked
  bugs: {name: string; about: string; violates: string; setting: string}[];
}
export interface Action {
  name: string;
  text: string; // "put x = 1"
  about: string;
  takes_to: boolean;
  entry: Entry; // with "$0", "$1" and so on for the arguments
  arguments: {type: 'key' | 'value' | 'server'; example: string}[];
}
