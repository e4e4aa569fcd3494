// The layout's rule: servers, their text and clients stay inside the picture, and cover neither each other nor a link.
import {expect, it} from 'vitest';
import {kLine, kUsualSize, ring} from './layout';
import {walls} from './walls';

const names = (prefix: string, count: number) => Array.from({length: count}, (_, i) => `${prefix}${i + 1}`);
const kSizes = [[358, 376], [374, 230], [420, 276], [500, 300], [600, 470], [640, 260], [760, 560], [500, 800]].map(([width, height]) => ({width, height}));
const kGrid = 4; // pixels

// Paints everything on a grid, and returns what is painted over something else.
function collisions({places, radius, client, width, height}: ReturnType<typeof ring>): string[] {
  const painted = new Map<number, string>(), found = new Set<string>(), cell = (x: number, y: number) => Math.round(x / kGrid) * 1000 + Math.round(y / kGrid);
  function paint(what: string, box: {x: number; y: number; width: number; height: number}) {
    if (box.x < -1 || box.y < -1 || box.x + box.width > width + 1 || box.y + box.height > height + 1) found.add(`${what} outside`);
    for (let x = box.x + kGrid; x < box.x + box.width - kGrid; x += kGrid) {
      for (let y = box.y + kGrid; y < box.y + box.height - kGrid; y += kGrid) {
        if ((painted.get(cell(x, y)) ?? what) !== what) found.add(`${what} on ${painted.get(cell(x, y))}`);
        painted.set(cell(x, y), what);
      }
    }
  }
  for (const [name, {x, y, label, client: isClient}] of places) {
    const size = isClient ? client : {width: 2 * radius, height: 2 * radius};
    paint(name, {x: x - size.width / 2, y: y - size.height / 2, ...size});
    if (label) paint(`text of ${name}`, label);
  }
  const servers = [...places.values()].filter(place => !place.client);
  for (const [a, b] of servers.flatMap((one, i) => servers.slice(i + 1).map(other => [one, other]))) {
    for (let share = 0; share < 1; share += 0.02) {
      const what = painted.get(cell(a.x + (b.x - a.x) * share, a.y + (b.y - a.y) * share));
      if (what && !what.startsWith('n')) found.add(`${what} on a link`);
    }
  }
  return [...found];
}

it.each(kSizes)('draws nothing on top of anything else at $width x $height', size => {
  for (let servers = 1; servers <= 9; ++servers) {
    for (const [clients, text] of [[0, 'fields'], [1, 'role'], [3, 'fields'], [4, 'role'], [12, 'role']] as const)
      for (const hasRequests of [false, true])
        expect(collisions(ring(names('n', servers), names('c', clients), size, text, hasRequests)), `${servers} servers, ${clients} clients`).toEqual([]);
  }
});

it('has two lines of text for up to six servers on a phone and on a small projector', () => {
  for (const size of [kSizes[0], kSizes[2]]) {
    for (let servers = 1; servers <= 6; ++servers)
      expect(ring(names('n', servers), names('c', 4), size).places.get('n1')!.label?.height, `${servers} servers at ${size.width}`).toBe(2 * kLine);
  }
});

it('magnifies the whole picture in a larger box', () => {
  const [small, large] = [1, 1.5].map(times => ring(names('n', 5), ['c1'], {width: kUsualSize.width * times, height: kUsualSize.height * times}));
  expect(large).toEqual({...small, scale: 1.5});
});

it('draws the wall of a partition between its sides, clear of every server', () => {
  const layout = ring(names('n', 5), ['c1'], kUsualSize), servers = names('n', 5).map(name => layout.places.get(name)!);
  const [x0, y0, x1, y1] = walls(layout, ['n5', 'n1'])[0].match(/-?[\d.]+/g)!.map(Number);
  const distances = servers.map(({x, y}) => ((x1 - x0) * (y - y0) - (y1 - y0) * (x - x0)) / Math.hypot(x1 - x0, y1 - y0));
  expect(distances.map(distance => distance * distances[0] > 0)).toEqual([true, false, false, false, true]);
  expect(Math.min(...distances.map(Math.abs))).toBeGreaterThan(layout.radius);
  expect(walls(layout, ['n1', 'n3'])).toHaveLength(2);
});
