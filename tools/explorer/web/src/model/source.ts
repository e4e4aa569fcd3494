// What the views read: one run. A simulated one can be changed and run again; a recorded one (of real
// processes, see recording.ts) answers the same questions from what was written down.
import type {
  Answer, At, Changes, Columns, Core, Failed, History, Moment, Open, Opened, Question, TraceEvent,
} from '../core/protocol';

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
}

// Returns why the loader refuses a scenario with these settings, if it does. It runs nothing.
export function refusalOf(core: Core, scenario: string, settings: string[], armed?: boolean): Promise<Failed | undefined> {
  return core.ask({do: 'search', scenario, settings, armed, from: '0', runs: 0}).then(() => undefined, error => ({error: String(error), ...error}));
}

const latest = new WeakMap<Core, Open>(); // the request whose run each core holds

// Runs a scenario in `core`, whose earlier run is gone from then on: questions about it stay unanswered.
export async function simulate(core: Core, what: Omit<Open, 'do'>): Promise<Source> {
  const before = latest.get(core), mine: Open = {do: 'open', ...what};
  latest.set(core, mine);
  const opened = await core.ask(mine).catch(error => {
    if (before && latest.get(core) === mine) { // the core has dropped the earlier run, which the page still shows
      latest.set(core, before);
      core.ask(before).catch(() => {});
    }
    throw error;
  });
  return sourceOf(core, opened, () => latest.get(core) === mine);
}

// Reads the core's open run, for as long as that is the current one.
export function sourceOf(core: Core, opened: Opened, isCurrent = () => true): Source {
  const ask = <Q extends Question>(question: Q): Promise<Answer<Q>> => (isCurrent() ? core.ask(question) : new Promise(() => {}));
  return {
    opened,
    simulated: !opened.recording,
    columns: (first, last) => core.columns(first, last),
    events: async (first, last, kinds) => (await ask({do: 'events', first, last, kinds})).events,
    story: async () => (await ask({do: 'story'})).moments,
    at: (step, as_text) => ask({do: 'at', step, as_text}),
    changes: (first, last, fields) => ask({do: 'changes', first, last, fields}),
    history: () => ask({do: 'history'}),
  };
}
