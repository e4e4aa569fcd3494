// What one partition is made from and what its loss costs, as a sentence or two.
import type {Part} from '../jobs/attempts';
import {partsFor, type Row} from '../jobs/Rows.svelte';
import type {Keeping, Program} from './program';

const kAll: {[count: number]: string} = {1: 'the only partition', 2: 'both partitions'};
const within = ({title}: Row) => `${title.startsWith('Stage') ? 'of ' : ''}${title.toLowerCase()}`;

export function tellPart(rows: Row[], part: Part, again: Set<Part>): string {
  const row = rows.find(({parts}) => parts.includes(part))!, more = again.size - 1, {where} = part;
  const from = [...new Set(row.from.flatMap(source => {
    const above = rows[source.row], [one] = partsFor(rows, source, part.task);
    if (source.wide) return `${kAll[above.parts.length] ?? `all ${above.parts.length} partitions`} ${within(above)}`;
    return one ? (above.tone ? `partition ${one.task} ${within(above)}` : 'its input block') : [];
  }))].join(' and ');
  const what = `Partition ${part.task} ${within(row)}`;
  const others = (verb: string) =>
    (more === 0 ? '' : `; ${more} other partition${more === 1 ? '' : 's'} ${verb} be computed first`);
  const how = `from ${from}${others('would have to')}.`, now = `from ${from}${others('must')}.`;
  if (part.is === 'done') return `${what} is stored on ${where}. ${from ? `If it were lost now, it would be recomputed ${how}` : 'This job only reads it.'}`;
  if (part.is === 'lost') return `${what} was lost with ${where}. It can be recomputed ${now}`;
  if (part.is === 'runs') return `${what}${part.again ? ' was lost. It is being recomputed' : ' is being computed'} on ${where} ${now}`;
  return `${what} is pending. It will be computed ${now}`;
}

// What was lost from memory with each machine, and how much of it is there again.
export function lossesAt({kept}: Program, time: number): string[] {
  const lost = kept.filter(k => k.end <= time), isThere = ({dataset, task}: Keeping) =>
    kept.some(k => k.dataset === dataset && k.task === task && k.start <= time && time < k.end);
  return [...new Set(lost.map(k => k.node))].map(node => {
    const own = lost.filter(k => k.node === node), again = own.filter(isThere).length;
    const there = again === own.length ? 'since recomputed' : `${again || 'none'} recomputed so far`;
    return `${node} lost ${own.length} cached partition${own.length === 1 ? '' : 's'} (${there}).`;
  });
}
