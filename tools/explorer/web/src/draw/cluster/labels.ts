// Finds room for the text beside each server: inside the picture, and clear of servers, links and other text.
export interface Point {
  x: number;
  y: number;
}
export interface Size {
  width: number;
  height: number;
}
export interface Box extends Point, Size {} // from its top left corner
export interface Label extends Box {
  side: 'above' | 'below' | 'left' | 'right'; // of its server
}

const kLinkStep = 6; // pixels between the tested points of a link

const distance = (box: Box, {x, y}: Point) =>
  Math.hypot(Math.max(box.x - x, 0, x - box.x - box.width), Math.max(box.y - y, 0, y - box.y - box.height));
const overlap = (a: Box, b: Box) => a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;
const contains = (outer: Box, {x, y, width, height}: Box) =>
  x >= outer.x - 0.5 && y >= outer.y - 0.5 && x + width <= outer.x + outer.width + 0.5 && y + height <= outer.y + outer.height + 0.5;

// Returns points along the links between neighbours. All other links lie inside these.
function outline(servers: Point[]): Point[] {
  return servers.flatMap((from, i) => {
    const to = servers[(i + 1) % servers.length], count = Math.ceil(Math.hypot(to.x - from.x, to.y - from.y) / kLinkStep);
    return Array.from({length: count}, (_, n) => ({x: from.x + ((to.x - from.x) * n) / count, y: from.y + ((to.y - from.y) * n) / count}));
  });
}

// Returns the places that face away from the middle, the best first.
function candidates({x, y}: Point, reach: number, size: Size, area: Box): Label[] {
  const {width, height} = size, isLeft = x < area.x + area.width / 2 - 1, isLow = y > area.y + area.height / 2 + 1;
  const upright = [0, 0.15, 0.3].map((lean): Label => ({
    ...size,
    side: isLow ? 'below' : 'above',
    x: Math.max(area.x, Math.min(area.x + area.width - width, x - width / 2 + (isLeft ? -lean : lean) * width)),
    y: isLow ? y + reach : y - reach - height,
  }));
  const beside = [y - height / 2, isLow ? y + reach - height : y - reach].map((top): Label =>
    ({...size, side: isLeft ? 'left' : 'right', x: isLeft ? x - reach - width - 2 : x + reach + 2, y: top}));
  return [...upright, ...beside];
}

// `servers` go around a ring, and each covers a circle of radius `reach`. Returns nothing unless all labels fit.
export function placeLabels(servers: Point[], reach: number, size: Size, area: Box): Label[] | undefined {
  const links = outline(servers), labels: Label[] = [];
  const isFree = (label: Label) => contains(area, label)
    && servers.every(server => distance(label, server) > reach - 1)
    && labels.every(other => !overlap(label, other))
    && links.every(point => distance(label, point) > kLinkStep / 2);
  for (const server of servers) {
    const label = candidates(server, reach, size, area).find(isFree);
    if (!label) return undefined;
    labels.push(label);
  }
  return labels;
}
