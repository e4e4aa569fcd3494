// The lines of the list of events, the newest first. Nodes that report the same fact at the same time share
// a line. Of three or more repetitions with no fault or request between them, only the latest is listed.
import type {Moment} from '../../core/protocol';

export interface Line {
  moment: Moment;
  text: string;
  repeats: Line[]; // the earlier ones that it stands for
}
const kFewestFolded = 3;

function joinNodes(moments: Moment[]): Line[] {
  const lines = new Map<string | Moment, {moment: Moment; others: Set<string>}>();
  for (const moment of moments) {
    const {kind, node = '', time_ns, text} = moment;
    const key = kind === 'fact' ? `${time_ns}${text.slice(node.length)}` : moment, line = lines.get(key);
    if (!line) lines.set(key, {moment, others: new Set()});
    else if (node !== line.moment.node) line.others.add(node);
  }
  return [...lines.values()].map(({moment, others}) => ({
    moment, repeats: [], text: others.size ? `${moment.text} (so ${others.size > 1 ? 'do' : 'does'} ${[...others].join(', ')})` : moment.text,
  }));
}

export function linesOf(moments: Moment[]): Line[] {
  const lines = joinNodes(moments).reverse(), latest = new Map<string, Line>();
  for (const line of lines) {
    const {fold} = line.moment;
    if (fold === undefined) latest.clear();
    else if (latest.has(fold)) latest.get(fold)!.repeats.push(line);
    else latest.set(fold, line);
  }
  for (const line of lines) if (line.repeats.length + 1 < kFewestFolded) line.repeats = [];
  const folded = new Set(lines.flatMap(({repeats}) => repeats));
  return lines.filter(line => !folded.has(line));
}
