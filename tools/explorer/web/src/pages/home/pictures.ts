// A small picture for each lesson, 76 by 44, in the very shapes and colours that the lesson uses. By the
// name of its file; `any` is for a lesson that has none.
const tone = (n: number) => `var(--t${n})`;
const soft = 'var(--line-2)', grey = 'var(--arc)', ink = 'var(--ink)', red = 'var(--fault)';

const ring = (x: number, y: number, r: number, colour: string) =>
  `<circle cx="${x}" cy="${y}" r="${r}" fill="none" stroke="${colour}" stroke-width="1.8"/>`;
const dot = (x: number, y: number, r: number, colour: string) => `<circle cx="${x}" cy="${y}" r="${r}" fill="${colour}"/>`;
const bar = (x: number, y: number, w: number, colour: string, h = 8) =>
  `<rect x="${x}" y="${y}" width="${w}" height="${h}" rx="2.5" fill="${colour}"/>`;
const frame = (x: number, y: number, w: number, colour: string, h = 8, dashes = '') =>
  `<rect x="${x}" y="${y}" width="${w}" height="${h}" rx="2.5" fill="none" stroke="${colour}" stroke-width="1.6" stroke-dasharray="${dashes}"/>`;
const line = (d: string, colour: string, w = 1.5) =>
  `<path d="${d}" fill="none" stroke="${colour}" stroke-width="${w}" stroke-linecap="round" stroke-linejoin="round"/>`;
const diamond = (x: number, y: number, colour: string) =>
  `<path d="M${x} ${y - 6}l6 6l-6 6l-6 -6z" fill="var(--bg)" stroke="${colour}" stroke-width="1.6" stroke-linejoin="round"/>`;
const pill = (x: number, colour: string) =>
  `<rect x="${x}" y="11" width="44" height="22" rx="11" fill="none" stroke="${colour}" stroke-width="1.3"/>`;
function arc(from: number, to: number, colour: string): string {
  const at = (angle: number) => `${38 + 17 * Math.sin(angle)} ${22 - 17 * Math.cos(angle)}`;
  return `<path d="M${at(from)}A17 17 0 ${to - from > Math.PI ? 1 : 0} 1 ${at(to)}" fill="none" stroke="${colour}" stroke-width="6"/>`;
}

const logs = [0, 1, 2].flatMap(i => [bar(10 + i * 14, 5, 12, tone(1), 9), bar(10 + i * 14, 17.5, 12, tone(1), 9)]);
const parts = [0, 1, 2, 3].map(i => frame(8 + i * 16, 5, 12, grey, 9) + line(`M${14 + i * 16} 17V27`, i === 2 ? ink : soft, i === 2 ? 2 : 1.5) +
  (i === 2 ? frame(40, 30, 12, red, 9, '3 2.2') : bar(8 + i * 16, 30, 12, tone(1), 9)));
const five = [0, 1, 2, 3, 4].map(i => (i === 2 ? dot(38, 22, 5, ink) : ring(10 + i * 14, 22, 4.3, tone(i < 2 ? 1 : 2))));

export const kPictures: {[lesson: string]: string} = {
  message: line('M4 9H72M4 35H72', soft) + line('M14 9L34 35', tone(1)) + dot(34, 35, 3, tone(1)) +
    line('M40 9L52 25', tone(1)) + line('M49 22l6 6M55 22l-6 6', red, 1.8),
  election: dot(38, 22, 7, tone(2)) + ring(38, 22, 11, tone(2)) + ring(11, 22, 7, tone(2)) + ring(65, 22, 7, tone(2)),
  figure_8: logs.join('') + bar(10, 30, 12, tone(1), 9) + bar(24, 30, 12, tone(2), 9) + frame(22, 28, 16, red, 13) +
    frame(53, 6, 11, tone(1), 7.5, '3 2.2'),
  majorities: five.join('') + pill(2, tone(1)) + pill(30, tone(2)),
  paxos: line('M4 13H72M4 31H72', soft) + [0, 1, 2, 3].map(i => diamond(13 + i * 17, i % 2 ? 31 : 13, tone(i + 1))).join(''),
  linearizability: bar(6, 6, 26, tone(1)) + bar(28, 18, 30, tone(2)) + frame(50, 30, 20, red) + line('M18 10L40 22', ink) +
    dot(18, 10, 3, ink) + dot(40, 22, 3, ink),
  commit: frame(6, 5, 64, grey, 9, '3 2.2') + bar(6, 20, 64, tone(1)) + bar(6, 32, 64, tone(3)),
  hashing: arc(0.1, 1.5, tone(1)) + arc(1.6, 3, tone(2)) + arc(3.1, 3.8, tone(5)) + arc(3.9, 5, tone(3)) + arc(5.1, 6.2, tone(4)),
  stragglers: bar(6, 4, 24, tone(1)) + bar(6, 15, 22, tone(1)) + bar(34, 15, 22, tone(1)) + bar(6, 26, 25, tone(1)) +
    frame(6.8, 36, 50, tone(1), 6.5),
  lineage: parts.join(''),
  three_phase_commit: [5, 18, 31].map(y => frame(6, y, 18, grey, 8, '3 2.2') + frame(29, y, 18, tone(1)) + bar(52, y, 18, tone(1))).join(''),
  sharding: bar(6, 5, 22, tone(1), 14) + frame(6.8, 25, 20.4, tone(1), 13, '3 2.2') + bar(48, 5, 22, tone(2), 14) +
    bar(48, 24, 22, tone(2), 14) + line('M32 31H44M40 27l4 4l-4 4', ink),
  multi_paxos: [0, 1, 2, 3].map(i => (i === 2 ? frame(41, 17, 11, tone(2), 10, '3 2.2') : bar(8 + i * 16, 16, 13, tone(i < 2 ? 1 : 2), 12))).join(''),
  membership: [0, 1, 2, 3, 4].map(i => ring(10 + i * 14, 22, 4.3, tone(i < 3 ? 1 : 2))).join('') + pill(2, tone(1)),
  byzantine: line('M20 22L56 7', tone(1)) + line('M20 22H56', tone(1)) + line('M20 22L56 37', red) + dot(14, 22, 7, red) +
    [7, 22, 37].map(y => ring(62, y, 5, tone(1))).join(''),
  any: ring(22, 22, 7, tone(1)) + ring(54, 22, 7, tone(1)) + line('M31 22H45', soft),
};
