// Places the servers on a ring, and the clients outside it, where no link passes.
import {type Box, type Label, placeLabels, type Point, type Size} from './labels';

export interface Place extends Point {
  client: boolean;
  label?: Label; // a server's role or a client's request; absent if there is no room for text
}
// All lengths are in the picture's units, each of which is `scale` pixels.
export interface Ring extends Size {
  scale: number;
  radius: number; // of a server
  client: Size;
  places: Map<string, Place>;
}

export const kLine = 20; // the height of a line of text
export const kUsualSize: Size = {width: 560, height: 400}; // a larger picture is magnified
const kLeastScale = 0.875; // text of 16 units keeps 14 pixels
const kArc = 12; // around a server, for its timer
// The sizes of a server, each with the length of link that it must leave free for messages.
const kServers = [{radius: 44, free: 64}, {radius: 38, free: 44}, {radius: 33, free: 30}, {radius: 28, free: 18}];
const kLeastRadius = 9;
const kFlattest = 1.9, kTallest = 1.15; // ratios of the ring's axes
const kMostLabelled = 12, kClientGap = 8;
const kCard = {width: 200, height: 48}, kSoleCardHeight = 60; // a client with its request and result
const kMostCards = 6;
const kAmpleLink = 240; // beyond this length, a margin is worth more
// The sizes of labels, in tiers. A later tier is used only if no earlier one fits around the smallest servers.
const tier = (lines: number, ...widths: number[]): Size[] => widths.map(width => ({width, height: lines * kLine}));
const kRoleLabels = [tier(2, 132, 112), tier(2, 96), tier(1, 84)];
const kFieldLabels = [4, 3, 2].map(lines => tier(lines, 190));

// Spreads points clockwise from the top over an ellipse, which keeps these margins in the area.
function ellipse(count: number, area: Box, marginX: number, marginY: number): Point[] {
  const angles = Array.from({length: count}, (_, i) => ((count % 2 ? i : i - 0.5) * 2 * Math.PI) / count);
  const top = Math.max(...angles.map(Math.cos)), bottom = Math.min(...angles.map(Math.cos));
  const widest = Math.max(1, area.width / 2 - marginX) / Math.max(0.01, ...angles.map(Math.sin));
  const highest = Math.max(1, area.height - 2 * marginY) / Math.max(0.01, top - bottom);
  const rx = Math.min(widest, highest * kFlattest), ry = Math.min(highest, widest * kTallest);
  return angles.map(angle => ({
    x: area.x + area.width / 2 + rx * Math.sin(angle),
    y: area.y + area.height / 2 + ry * ((top + bottom) / 2 - Math.cos(angle)),
  }));
}

const shortestLink = (points: Point[]) => Math.round(Math.min(kAmpleLink,
  ...points.slice(1).map(({x, y}, i) => Math.hypot(x - points[i].x, y - points[i].y))));

// Prefers much text, then large servers, then long links.
function placeServers(count: number, area: Box, tiers: Size[][]): {radius: number; points: Point[]; labels?: Label[]} {
  for (const sizes of count > kMostLabelled ? [] : tiers) {
    for (const {radius, free, size} of kServers.flatMap(server => sizes.map(size => ({...server, size})))) {
      const reach = radius + kArc;
      const rings = [1.05, 0.7, 0.5, 0.4, 0.3, 0.15, 0]
        .flatMap(share => [size.height, 0].map(text => ellipse(count, area, reach + share * size.width, reach + text)))
        .filter(points => shortestLink(points) >= 2 * reach + free)
        .sort((a, b) => shortestLink(b) - shortestLink(a));
      for (const points of rings) {
        const labels = placeLabels(points, reach, size, area);
        if (labels) return {radius, points, labels};
      }
    }
  }
  for (let radius = kServers[0].radius; ; --radius) {
    const points = ellipse(count, area, radius + kArc, radius + kArc);
    if (radius === kLeastRadius || shortestLink(points) >= 2.5 * radius + 2 * kArc) return {radius, points};
  }
}

interface Clients {
  places: Place[];
  rest: Box; // the area that remains
}

// Lines the clients up at the left or the bottom edge.
function placeClients(count: number, client: Size, {width, height}: Size, edge: 'left' | 'bottom'): Clients {
  const [length, along, across] = edge === 'left' ? [height, client.height, client.width] : [width, client.width, client.height];
  const perLine = Math.max(1, Math.min(count, Math.floor(length / (along + kClientGap))));
  const pitch = Math.min(length / perLine, along + 3 * kClientGap), depth = Math.ceil(count / perLine) * (across + kClientGap);
  const places = Array.from({length: count}, (_, i) => {
    const place = length / 2 + ((i % perLine) - (perLine - 1) / 2) * pitch;
    const inset = Math.floor(i / perLine) * (across + kClientGap) + across / 2 + 2;
    return edge === 'left' ? {x: inset, y: place, client: true} : {x: place, y: height - inset, client: true};
  });
  return {places, rest: edge === 'left' ? {x: depth, y: 0, width: width - depth, height} : {x: 0, y: 0, width, height: height - depth}};
}

// Gives each client room for its request: in a column at the left of a wide picture, or else in rows at the bottom.
function placeCards(count: number, client: Size, {width, height}: Size): Clients {
  const isColumn = width > 1.7 * height && count * kCard.height <= height, beside = client.width + kClientGap;
  const columns = isColumn ? 1 : Math.max(1, Math.min(count, Math.floor(width / kCard.width))), rows = Math.ceil(count / columns);
  const card = isColumn
    ? {width: kCard.width, height: Math.min(height / count, 3 * kCard.height)}
    : {width: width / columns, height: count === 1 ? kSoleCardHeight : kCard.height};
  const top = isColumn ? (height - rows * card.height) / 2 : height - rows * card.height;
  const places = Array.from({length: count}, (_, i): Place => {
    const left = (i % columns) * card.width, y = top + Math.floor(i / columns) * card.height;
    const label: Label = {x: isColumn ? 0 : left + beside + 2, y, width: Math.max(0, card.width - beside - 6), height: card.height, side: isColumn ? 'left' : 'right'};
    return {x: isColumn ? card.width - client.width / 2 - 4 : left + client.width / 2 + 2, y: y + card.height / 2, client: true, label};
  });
  return {places, rest: isColumn ? {x: card.width, y: 0, width: width - card.width, height} : {x: 0, y: 0, width, height: top}};
}

// `text` says what stands beside a server, and `hasRequests` whether a request stands beside each client.
export function ring(servers: string[], clients: string[], pixels: Size, text: 'role' | 'fields' = 'role', hasRequests = false): Ring {
  const crowding = Math.max(text === 'fields' ? 1.2 : 1, servers.length / 6);
  const scale = Math.max(kLeastScale, Math.min(pixels.width / kUsualSize.width, pixels.height / kUsualSize.height) / crowding);
  const size = {width: pixels.width / scale, height: pixels.height / scale};
  const client = {width: 22 + 12 * Math.max(2, ...clients.map(name => name.length)), height: 38};
  const outside = hasRequests && clients.length && clients.length <= kMostCards
    ? placeCards(clients.length, client, size)
    : placeClients(clients.length, client, size, servers.length > 2 && size.width > 1.3 * size.height ? 'left' : 'bottom');
  const {radius, points, labels} = placeServers(servers.length, outside.rest, [...(text === 'fields' ? kFieldLabels : []), ...kRoleLabels]);
  const places = new Map<string, Place>();
  servers.forEach((name, i) => places.set(name, {...points[i], label: labels?.[i], client: false}));
  clients.forEach((name, i) => places.set(name, outside.places[i]));
  return {...size, scale, radius, client, places};
}

// The way of a message: it keeps to the right of the line, so that both directions can be seen.
export function way({radius, places}: Ring, from: string, to: string, size: number) {
  const a = places.get(from), b = places.get(to);
  if (!a || !b) return null;
  const dx = b.x - a.x, dy = b.y - a.y, length = Math.hypot(dx, dy) || 1, ux = dx / length, uy = dy / length;
  const side = a.client || b.client ? 6 : 10;
  const begin = Math.min(length / 2, (a.client ? 18 : radius + 8) + size);
  const end = Math.min(length / 2, (b.client ? 22 : radius + kArc) + size);
  return {
    x0: a.x + ux * begin - uy * side, y0: a.y + uy * begin + ux * side,
    x1: b.x - ux * end - uy * side, y1: b.y - uy * end + ux * side,
  };
}

// The names of those on one side of a line across the ring.
export function sideOf(ring: Ring, x0: number, y0: number, x1: number, y1: number): string[] {
  return [...ring.places]
    .filter(([, p]) => !p.client && (x1 - x0) * (p.y - y0) - (y1 - y0) * (p.x - x0) > 0)
    .map(([name]) => name);
}

// A part of a circle, from the top and clockwise.
export function arc(r: number, share: number): string {
  if (share >= 0.9999) return `M0 ${-r}A${r} ${r} 0 1 1 -.01 ${-r}`;
  const a = share * 2 * Math.PI, x = (r * Math.sin(a)).toFixed(2), y = (-r * Math.cos(a)).toFixed(2);
  return `M0 ${-r}A${r} ${r} 0 ${share > 0.5 ? 1 : 0} 1 ${x} ${y}`;
}
