// What the page asks the simulator's core, and what it answers: one JSON object each way, see
// tools/explorer/session.h. The core is the same C++ as the command line's; nothing here is known
// to the page alone, so whatever a class does, `ordain run --set ...` does again.
//
// Two numbers name a place in a run:
//   step   one thing handled: a message arrives, a timer runs out, a fault strikes; 0 is the start
//   event  one line of the trace; a step has some: what it was, what it sent, reported, wrote
// Times are nanoseconds of virtual time. Seeds and other 64-bit words are text: a number would lose
// digits.

export type Json = null | boolean | number | string | Json[] | {[key: string]: Json};

// ---- open: runs a scenario to its end and remembers how to come back to any of its steps ----
export interface Open {
  do: 'open';
  scenario: string; // the file's text
  seed?: string; // decimal, or a seed token; absent: the scenario's
  settings?: string[]; // as --set takes them: "/network/loss=20%", "/faults/-={...}"
}
export interface Opened {
  name: string;
  about: string;
  protocol: string;
  seed: string;
  seed_token?: string; // if the run was opened with one
  resolved?: string; // with a token: a scenario that has the strategy's choices and all settings
  digest: string;
  verdict: 'pass' | 'violation' | 'undecided';
  expected: boolean; // whether the scenario expects this verdict
  undecided?: string; // why it is
  steps: number;
  events: number;
  end_ns: number;
  nodes: Node[]; // in the order of the numbers that columns use
  words: string[]; // types of messages, names of facts and timers, by the numbers of `Columns.what`
  key_names?: Record<string, string>; // a story's words, by the keys' numbers
  value_names?: string[]; // and those that it uses as values
  leading_roles?: string[]; // of its first protocol; recordings of earlier releases lack this
  roles?: string[]; // that servers have had, in the order of their first appearance; likewise
  input?: string[]; // the lines of the text that a story submits with a job
  mutants: {name: string; about: string; violates: string}[]; // switched on
  violations: Violation[];
  unchecked?: string[]; // the properties that a Byzantine server has switched off
  declared_facts?: string[]; // the facts that the scenario declares for its programs
  declared_invariants?: Record<string, string>; // likewise, each with its description
  counterexample?: Counterexample; // of a shrunk repro's first violation
  account?: EntryAccount[]; // of the scenario's own story
  account_gaps?: string; // names the entries that were not exercised
  warnings: string[]; // settings that did nothing
  recording?: { // present if the page plays a recording and cannot simulate (recorded_core.ts)
    custom: boolean; // a protocol of the run is not a bundled one
    start_ns: number;
    skipped_events: number; // before `start_ns`
    omitted: number; // message bodies and states that were too large
  };
}
export interface EntryAccount {
  entry: number;
  text: string; // "line 7 (get x)"
  outcome: 'held' | 'in_part' | 'not_exercised' | 'excused' | 'failed';
  reason?: string;
  servers?: string[]; // that it hit or watched
  from_ns?: number;
  until_ns?: number;
  messages?: number; // that its fault selected
}
export interface Node {
  name: string; // "n3", "c1", "shard2.n1"
  role: 'server' | 'client';
  group?: string; // "shard2", in worlds of several groups
  protocol: string; // that it runs
  has_log?: boolean; // its protocol declares one
}
export interface Violation {
  property: string; // "leader_completeness"
  about: string; // what the property asks for
  reason: string; // what broke it, a sentence
  event: number;
  step: number;
  time_ns: number;
  node?: string;
  fingerprint: string;
  moments: Moment[]; // the few events that matter, in order; the last is the violation itself
}

// The numbered steps that `ordain replay` prints (sim/explore/counterexample/numbered_steps.h).
export interface Counterexample {
  count: number; // of numbered steps, including omitted ones
  after_healing: number; // of these, the steps of the liveness phase if `liveness` is set
  idle_timers: number; // timer steps of programs without any effect, which are not listed
  steps: NumberedStep[];
  liveness: boolean; // no step violates the property; a goal is never reached
  ending: string;
}
export interface NumberedStep {
  number?: number; // absent for the start, and for faults such as partitions
  follows_gap?: boolean;
  highlighted: boolean; // `--why` shows it
  mutant?: boolean; // a mutant took effect in it
  kind: string;
  event: number; // its first; below 0 if it precedes a recording
  time_ns: number;
  node?: string;
  text: string; // "n2 receives RequestVote from n1"
  message?: string;
  fields?: string;
  sent_in?: number; // the number of the sending step; 0 is the start
  late?: string; // "sent in step 4, overtaken"
  changes: {path: string; before?: string; after?: string; text: string}[];
  omitted_changes?: number;
  reports: {kind: string; text: string}[];
  // The short form that the command line prints. Recordings of earlier releases lack it.
  summary?: string;
  key_reports?: {kind: string; text: string}[];
}

// ---- story: what a person would tell of the run, in order ----
export interface Moment {
  event: number;
  step: number;
  time_ns: number;
  node?: string;
  kind: string; // of the trace: "crash", "partition", "fact", ...
  fact?: string; // its name
  text: string; // "n3 refuses n1 its vote in term 2"
  why?: string; // "It has given its one vote of this term to n3."
  weight: 1 | 2 | 3; // 3: a turn of the story; 1: one of many alike
  fold?: string; // equal for repetitions, which differ only in numbers; absent: it never folds
  rank?: number; // of a fact in a played or a short run: the higher, the more important within its instant
  declared?: string; // likewise: the fact's declared words after the node's name, if `text` has others
}
export interface AskStory {
  do: 'story';
}
export interface Story {
  moments: Moment[];
}

// ---- events: the trace by windows, with all that each event carries ----
export interface AskEvents {
  do: 'events';
  first: number;
  last: number;
  kinds?: string[]; // only these, such as "fact"; absent: all
}
export interface TraceEvent {
  event: number;
  step: number;
  time_ns: number;
  kind: string;
  text: string; // "send RequestVote to n2: term=1"
  node?: string;
  peer?: string;
  pair?: number; // of a message: the event at its other end
  type?: string;
  payload?: Json;
  fact?: string;
  fields?: Json;
  override?: string; // the choice's name in a scenario: "n1>n2#17"; with " drop", " delay" behind it
  [more: string]: Json | undefined; // as in scenarios/trace.schema.json
}
export interface Events {
  events: TraceEvent[];
}

// ---- columns: the same for a million events, as typed arrays (asked by Core.columns) ----
export interface Columns {
  first: number;
  time: Float64Array; // ns
  step: Uint32Array;
  kind: Uint8Array; // index into kKinds
  node: Uint16Array; // kNobody: none
  peer: Uint16Array;
  what: Uint16Array; // index into Opened.words; kNobody: none
  pair: Uint32Array; // the event at a message's other end; kNever: none
}
export const kNobody = 0xffff;
export const kNever = 0xffffffff;
// In the order of sim/core/trace.h; a test compares them.
export const kKinds = [
  'start', 'send', 'deliver', 'drop', 'duplicate', 'corrupt', 'timer', 'write', 'durable',
  'disk_fault', 'crash', 'pause', 'resume', 'slow', 'clock', 'partition', 'heal', 'hold', 'release',
  'link', 'fact', 'operation', 'phase', 'output', 'log', 'maintenance', 'stall', 'byzantine',
] as const;

// ---- at: all nodes after a step ----
export interface AskAt {
  do: 'at';
  step: number;
  as_text?: boolean; // states have names and units instead of numbers, each behind U+FDD0
}
export interface At {
  step: number;
  event: number; // events so far
  time_ns: number;
  nodes: NodeAt[];
  cuts: Cut[]; // in force
  reach: Reach;
  truth: Statement[]; // the oldest first
  requests?: NodeRequest[]; // each node's latest action of a story
}
export interface NodeRequest {
  node: string;
  text: string; // "put x = 1"
  since_ns: number;
  to?: string;
  result?: string; // "ok", "1" or "no response"; absent, like the rest, while the node waits
  items?: string[]; // all named values of the result: "be = 2"
  ok?: boolean;
  server?: string; // that answered
  end_ns?: number;
}
export interface Reach { // tools/explorer/cuts_in_force.h
  sides: string[][]; // the connected sets of servers; none if all are connected
  isolated: string[]; // the servers without any link to another
}
export interface Statement { // sim/check/statements.h
  is: string; // "role", "blocked", "committed_prefix", or a protocol's own, such as "chosen_value"
  node?: string;
  since_ns: number;
  text: string; // "leader", "chosen_value round=1 proposer=n1 value=red"
  leads?: boolean; // of a role
  fields?: {[field: string]: Json}; // of any other
}
export interface NodeAt {
  node: string;
  up: boolean;
  paused: boolean;
  byzantine?: boolean;
  in_handler?: boolean; // a program's handler goes on in a later step
  state: Json; // its described fields; of long lists the end, see lists.ts
  timers: Timer[];
  log?: {slots: LogSlot[]; left_out?: number}; // if it is declared; of a long one, the end
  disk?: {type: string; fields: Json}[]; // of a node that is down: the last durable records of each area
}
export interface LogSlot { // sim/scenario/declared_log.h
  index: number;
  label: string;
  term: number;
  phase?: string;
  committed?: boolean;
  votes?: number;
  quorum?: number;
  id?: string;
  compacted?: boolean;
}
export interface Timer {
  timer: string;
  key: string;
  set_ns: number;
  due_ns: number;
  override?: string; // its name in a scenario: "clock n2#3"; " after" behind it says how long it runs
}
export interface Cut {
  holds: boolean; // messages wait until it is released, instead of being lost
  sides: string[][]; // nobody hears anybody of another side; none for a ring or one direction only:
  links: [string, string][]; // then the links that are cut, from and to
}

// ---- changes: how nodes' states changed over many steps, as differences ----
export interface AskChanges {
  do: 'changes';
  first: number; // steps
  last: number;
  fields?: string[]; // only these top-level fields of a state, such as "current_term"; absent: all
}
export interface Changes {
  start: {[node: string]: Json}; // the states after step `first`
  changes: Change[];
}
export interface Change {
  step: number;
  node: string;
  up?: boolean; // when it changed
  fields: {[field: string]: Json}; // those that differ from the step before, whole
}

// ---- history: what the clients asked and were told, and one order that explains it ----
export interface AskHistory {
  do: 'history';
}
export interface Operation {
  number: number;
  client: string;
  text: string; // "put k1 = 7", "get k1: 7"
  function: string;
  key: string;
  value: Json;
  outcome: 'ok' | 'failed' | 'indeterminate';
  begin_ns: number;
  end_ns?: number;
  begin_event: number;
  end_event?: number;
  place?: number; // in the longest order that the checker found; absent: it fits nowhere
}
export interface History {
  operations: Operation[];
  verdict: 'linearizable' | 'not_linearizable' | 'unknown' | 'not_judged';
  reason?: string; // the proof in a sentence
  failing?: number; // the operation that fits nowhere
}

// ---- a run of real processes, while it goes on: one of these a line (tools/explorer/feed.h) ----
export interface Told {
  time_ns: number; // all until then has been told
  ok: number; // operations so far
  failed: number;
  indeterminate: number;
  events: TraceEvent[]; // of kinds that come too often, only some
  moments: Moment[];
  states: {step: number; node: string; state: Json}[]; // after that step
  cuts: {step: number; cuts: Cut[]; reach: Reach}[]; // in force from that step on
  truth?: Statement[]; // after these events, if it has changed
}

// ---- questions that need no open run ----
export interface AskCatalogue {
  do: 'catalogue'; // all that `ordain list` knows
}
export interface Catalogue {
  version: string;
  protocols: {name: string; about: string; paper: string}[];
  mutants: {name: string; protocol: string; about: string; violates: string; source: string; armed_by: string; scenario: string}[];
  properties: {name: string; protocol: string; about: string}[];
}
export interface AskValidate {
  do: 'validate';
  scenario: string;
}
export interface Validated {
  problems: {place: string; message: string; allowed?: string; suggestion?: string}[];
}
export interface AskSchema {
  do: 'schema';
}

// ---- long work, in slices: ask again with what came back until `done`; the page shows how far ----
export interface AskSearch {
  do: 'search'; // the next seed whose run violates something
  scenario: string;
  armed?: boolean; // refuses even a story that does not meet its mutants' conditions
  settings?: string[];
  from: string;
  runs: number; // at most so many in this slice
}
export interface Searched {
  runs: number;
  next: string; // where to go on
  seed?: string; // found
  property?: string;
}
export interface AskWhy {
  do: 'why'; // of the open run's first violation: when it became unavoidable, and a fault that it needs
  more?: boolean; // false begins anew
}
export interface Why {
  done: boolean;
  progress: number; // percent
  curve: {step: number; time_ns: number; continuations: number; violated: number}[];
  text?: string; // both answers in a sentence or two, once they are there, also where nothing single saves the run
  unavoidable_step?: number; // all that went on from behind it failed; 0: chance does not avoid it at all
  cause?: {text: string; event: number; step: number; setting: string}; // "the crash of n2 at 1.204s"; with the setting the run passes. It may only expose the bug
}

// ---- lessons: Markdown with live blocks (scenarios/lessons/README.md); they need no open run ----
export interface AskOutline {
  do: 'outline'; // what a table of contents says of it; runs nothing
  lesson: string; // the file's text
}
export interface Outline {
  title: string;
  idea: string;
  aim: string;
  minutes: number;
  paths: string[]; // scenarios that it speaks of, from its folder
}
interface LessonTexts {
  lesson: string;
  paths: string[]; // those of its outline
  scenarios: string[]; // and their texts
}
export interface AskLesson extends LessonTexts {
  do: 'lesson'; // runs all its runs
}
export interface Lesson extends Outline {
  runs: {scenario: string; seed: string; view: 'diagram' | 'state' | 'timeline' | 'clients' | 'lamport' | 'vector'}[]; // to be opened like this, with its changes in it
  parts: LessonPart[];
  links: number[]; // the index of the part for each number that a link may have, less one
}
export interface LessonPart {
  title: string;
  text: string; // Markdown
  run: number;
  show: ('cluster' | 'state' | 'summary' | 'messages' | 'timeline' | 'clients' | 'lamport' | 'vector')[]; // one or two pictures
  rules: LessonRule[]; // those that it adds to the earlier ones of its run
  begin: LessonPlace; // what the text speaks of
  end: LessonPlace; // where its question is decided; else as `begin`
  question?: LessonQuestion;
  answer?: {option: number; settings: string[]; text: string}; // for teachers
}
export interface LessonRule {
  code: string[]; // lines of pseudocode
  steps: number[]; // in which it fires
}
export interface LessonPlace {
  step: number;
  time_ns: number;
}
export interface LessonQuestion {
  kind: 'predict' | 'break' | 'fix' | 'spot' | 'challenge';
  violates?: string; // of a challenge: the property, with a hint and the explanation
  hint?: string;
  why?: string;
  options: string[]; // of a prediction
  most: number; // changes that are allowed
  seeds: number; // that a fix must pass
  may: {pointer: string; now: string}[]; // what may be changed, and its value as JSON, or ""
}
export interface AskGrade extends LessonTexts {
  do: 'grade';
  part: number;
  option?: number; // of a prediction, from 1
  step?: number; // that was spotted
  settings?: string[]; // that break or fix it, beside those of the run
}
export interface Grade {
  right: boolean;
  why: string; // of what was answered
  option: number; // of a prediction: what came true, from 1
  ending: string; // what became of the changed run; where a spotted step lies
  seed: string; // of it, or the first that failed
}

export type Failed = {error: string; place?: string; allowed?: string; suggestion?: string};
