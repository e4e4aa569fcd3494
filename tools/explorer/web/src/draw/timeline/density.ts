// Where there are too many messages to draw, each node's row shows how many it took in: a pixel's height
// is their number, red what was lost on the way to it.
import {kKinds, kNobody} from '../../core/protocol';
import {toneName} from '../palette';
import type {Pen} from '../pen';
import type {Layout, Scene} from './scene';

const kDeliver = kKinds.indexOf('deliver'), kDrop = kKinds.indexOf('drop');
const kMostPerPixel = 2.2; // events, beyond which lines would be a blur

export function isDense(at: Layout): boolean {
  const [first, last] = at.events();
  return (last - first) / (at.right - at.left) > kMostPerPixel * 3;
}

export interface Counts {
  width: number;
  taken: Uint32Array; // by row, then by pixel
  lost: Uint32Array;
  most: number;
}

// One pass over what is in sight: a million events take some milliseconds.
export function count(scene: Scene, at: Layout): Counts {
  const {columns, opened} = scene.run, width = Math.max(1, Math.ceil(at.right - at.left));
  const rows = new Int32Array(opened.nodes.length).fill(-1);
  opened.nodes.forEach((node, i) => (rows[i] = scene.rows.indexOf(node.name)));
  const taken = new Uint32Array(width * scene.rows.length), lost = new Uint32Array(taken.length);
  const [first, last] = at.events();
  let most = 1;
  for (let pixel = 0, i = first; pixel < width && i <= last; ++pixel) {
    const until = at.time(at.left + pixel + 1);
    for (; i <= last && columns.time[i] <= until; ++i) {
      const node = columns.node[i], row = node === kNobody ? -1 : rows[node];
      if (row < 0) continue;
      const place = row * width + pixel;
      if (columns.kind[i] === kDeliver) most = Math.max(most, ++taken[place]);
      else if (columns.kind[i] === kDrop) ++lost[place];
    }
  }
  return {width, taken, lost, most};
}

export function drawDensity(pen: Pen, scene: Scene, at: Layout): void {
  const {width, taken, lost, most} = count(scene, at), height = at.row * 0.42;
  scene.rows.forEach((name, row) => {
    const y = at.y(name)! - 3, spans = scene.lanes.get(name) ?? [];
    const byTone = new Map<string, number[]>(), red: number[] = [];
    for (let pixel = 0, span = 0; pixel < width; ++pixel) {
      const place = row * width + pixel, x = at.left + pixel + 0.5;
      if (taken[place] + lost[place] === 0) continue;
      const time = at.time(x);
      while (span + 1 < spans.length && spans[span + 1].start <= time) ++span;
      const tone = scene.palette[toneName(spans[span]?.look?.tone ?? 0)];
      const top = y - Math.sqrt(taken[place] / most) * height;
      if (taken[place]) (byTone.get(tone) ?? byTone.set(tone, []).get(tone)!).push(x, y, x, top);
      if (lost[place]) red.push(x, top - 1, x, top - 1 - Math.min(4, 1 + lost[place]));
    }
    for (const [tone, lines] of byTone) pen.lines(lines, {stroke: tone, width: 1, alpha: 0.5});
    pen.lines(red, {stroke: scene.palette.fault, width: 1, alpha: 0.8});
  });
}
