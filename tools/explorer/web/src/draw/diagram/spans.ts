// The roles, crashes and partitions of a period, as the spans of the message diagram.
import {countWhile, type Span} from '../../../../../report/pages/diagram/chart.js';
import type {CutSpan} from '../../model/cuts';
import type {Lanes} from '../../model/lanes';
import {toneName} from '../palette';

const endOf = (time: number) => ({event: Infinity, time});

// `from` and `to` are times.
export function spansBetween(rows: string[], lanes: Lanes, cuts: CutSpan[], from: number, to: number): Span[] {
  const bands = cuts.filter(({start, end}) => end >= from && start <= to).flatMap(({start, end, apart}) =>
    apart.flat().filter(name => rows.includes(name)).map((name): Span =>
      ({row: rows.indexOf(name), from: endOf(start), to: endOf(end), shape: 'band', color: 'fault', title: `${name} is on a side without a majority`})));
  const lives = rows.flatMap((name, row) => {
    const all = lanes.get(name) ?? [], first = Math.max(0, countWhile(all, ({start}) => start <= from) - 1);
    return all.slice(first, countWhile(all, ({start}) => start <= to)).map(({start, look}, i): Span => ({
      row, from: endOf(start), to: endOf(all[first + i + 1]?.start ?? Infinity), shape: look?.shape ?? 'down',
      color: toneName(look?.tone ?? 0), text: look?.shape === 'bar' ? look.label : undefined, short: look?.short,
    }));
  });
  return [...bands, ...lives];
}
