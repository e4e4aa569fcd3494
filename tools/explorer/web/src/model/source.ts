// What the views read: one run. A simulated one can be changed and run again; a recorded one (of real
// processes, see recording.ts) answers the same questions from what was written down.
import type {Situation} from '../core/play_protocol';
import type {At, Changes, Columns, Failed, History, Moment, Open, Opened, TraceEvent} from '../core/protocol';
import type {Answer, Core, Question} from '../core/questions';

export const kFactKinds = ['fact', 'crash', 'start'];

export interface Source {
  readonly opened: Opened;
  readonly simulated: boolean; // only then the page offers what-ifs
  readonly facts?: TraceEvent[]; // all events of kFactKinds, if the page already holds them
  columns(first: number, last: number): Promise<Columns>; // both included, here and below
  events(first: number, last: number, kinds?: string[]): Promise<TraceEvent[]>;
  story(): Promise<Moment[]>;
  at(step: number, asText?: boolean): Promise<At>; // a recording ignores `asText`
  changes(first: number, last: number, fields: string[]): Promise<Changes>;
  history(): Promise<History>;
  look?(time: number): Promise<Situation>; // what the user can act on
}

// Returns why the loader refuses a scenario with these settings, if it does. It runs nothing.
export function refusalOf(core: Core, scenario: string, settings: string[], armed?: boolean): Promise<Failed | undefined> {
  return core.ask({do: 'search', scenario, settings, armed, from: '0', runs: 0}).then(() => undefined, error => ({error: String(error), ...error}));
}

// Runs a scenario in `core`, whose earlier run is gone from then on.
export async function simulate(core: Core, what: Omit<Open, 'do'>): Promise<Source> {
  return sourceOf(core, await core.ask({do: 'open', ...what}));
}

// Reads the core's open run. Once that is no longer the current one, questions stay unanswered.
export function sourceOf(core: Core, opened: Opened, isCurrent?: () => Promise<boolean>): Source {
  const ask = async <Q extends Question>(question: Q): Promise<Answer<Q>> => {
    for (let known; known !== isCurrent?.();) if (!(await (known = isCurrent!()))) return new Promise(() => {});
    return core.ask(question);
  };
  return {
    opened,
    simulated: !opened.recording,
    columns: (first, last) => core.columns(first, last),
    events: async (first, last, kinds) => (await ask({do: 'events', first, last, kinds})).events,
    story: async () => (await ask({do: 'story'})).moments,
    at: (step, as_text) => ask({do: 'at', step, as_text}),
    changes: (first, last, fields) => ask({do: 'changes', first, last, fields}),
    history: () => ask({do: 'history'}),
    look: opened.recording ? undefined : time_ns => ask({do: 'look', time_ns}),
  };
}
