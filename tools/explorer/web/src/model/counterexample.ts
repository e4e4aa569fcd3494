// A shrunk repro's numbered steps, placed in the run: for the step list and the time line.
import type {NumberedStep} from '../core/protocol';
import type {Run} from './run';

export interface StepRow {
  entry: NumberedStep;
  step?: number; // of the run; absent if the recording begins later
  sentAt?: number; // the run's step that sent a late message, if that step is listed
  gap?: string; // "Steps 11 to 40 are omitted."
}
export interface Badge {
  label: string;
  step: number;
  time_ns: number;
  node?: string;
  late: boolean;
}
export type Line = NumberedStep['reports'][number];
type Placed = Pick<Run, 'opened' | 'columns'>;

export function stepRows({opened, columns}: Placed): StepRow[] {
  const entries = opened.counterexample?.steps ?? [];
  const place = (entry?: NumberedStep): number | undefined => entry && columns.step[entry.event];
  let last = 0;
  return entries.map(entry => {
    const gap = entry.follows_gap ? gapText(last + 1, entry.number) : undefined;
    last = entry.number ?? last;
    const sentAt = entry.late ? place(entries.find(other => other.number === entry.sent_in)) : undefined;
    return {entry, step: place(entry), sentAt, gap};
  });
}

function gapText(first: number, next?: number): string {
  if (next === undefined || next <= first) return 'Some entries are omitted.';
  return next === first + 1 ? `Step ${first} is omitted.` : `Steps ${first} to ${next - 1} are omitted.`;
}

// Returns what the command line prints below a step. The list marks a late message itself.
export const shortLines = ({key_reports, reports}: NumberedStep) => (key_reports ?? reports).filter(line => line.kind !== 'late');

// Returns what `--verbose` prints below a step.
export function allLines({fields, changes, omitted_changes, reports}: NumberedStep): Line[] {
  const states = [...changes.map(change => change.text), ...(omitted_changes ? [`and ${omitted_changes} more`] : [])];
  return [...(fields ? [{kind: 'fields', text: fields}] : []), ...states.map(text => ({kind: 'state', text})), ...reports];
}

// Returns the index of the last row that has happened at the run's `step`, or -1.
export const reachedRow = (rows: StepRow[], step: number) => rows.findLastIndex(row => row.step !== undefined && row.step <= step);

// Returns the numbers to draw on the time line, which are those of the panel. Of a counterexample,
// only the highlighted steps and the current one get a badge: the others would cover each other.
export function badges(run: Placed, step: number): Badge[] {
  if (!run.opened.counterexample) {
    return (run.opened.violations[0]?.moments ?? []).map((moment, i) => ({...moment, label: String(i + 1), late: false}));
  }
  const rows = stepRows(run), current = rows[reachedRow(rows, step)];
  const shown = [...rows.filter(row => row.entry.highlighted && row !== current), ...(current ? [current] : [])];
  return shown.flatMap(({entry: {number, time_ns, node, late}, step}) =>
    (number === undefined || step === undefined ? [] : [{label: String(number), step, time_ns, node, late: Boolean(late)}]));
}
