// The lines that separate one side of a partition from the other servers of the ring.
import type {Point} from './labels';
import type {Ring} from './layout';

const kOverhang = 14; // beyond the ring's outline
const kArcShare = 0.5, kArcAngle = 1.4; // of the distance to the nearest server; radians to either side

const text = ({x, y}: Point) => `${x.toFixed(1)} ${y.toFixed(1)}`;
const middle = (all: Point[]): Point =>
  ({x: all.reduce((sum, {x}) => sum + x, 0) / all.length, y: all.reduce((sum, {y}) => sum + y, 0) / all.length});

function arcAround(server: Point, others: Point[]): string {
  const radius = kArcShare * Math.min(...others.map(({x, y}) => Math.hypot(x - server.x, y - server.y)));
  const centre = middle(others), facing = Math.atan2(centre.y - server.y, centre.x - server.x);
  const at = (angle: number) => text({x: server.x + radius * Math.cos(angle), y: server.y + radius * Math.sin(angle)});
  return `M${at(facing - kArcAngle)}A${radius} ${radius} 0 0 1 ${at(facing + kArcAngle)}`;
}

function lineThrough(a: Point, b: Point): string {
  const share = kOverhang / Math.hypot(b.x - a.x, b.y - a.y), dx = (b.x - a.x) * share, dy = (b.y - a.y) * share;
  return `M${text({x: a.x - dx, y: a.y - dy})}L${text({x: b.x + dx, y: b.y + dy})}`;
}

// Returns an SVG path for each run of the side's servers that are neighbours on the ring.
export function walls({places}: Ring, side: string[]): string[] {
  const servers = [...places].filter(([, {client}]) => !client).map(([name, place]) => ({...place, isInside: side.includes(name)}));
  const at = (i: number) => servers[(i + servers.length) % servers.length];
  return servers.flatMap((first, i) => {
    if (!first.isInside || at(i - 1).isInside) return [];
    let last = i;
    while (at(last + 1).isInside) ++last;
    return last === i
      ? arcAround(first, servers.filter(other => other !== first))
      : lineThrough(middle([at(i - 1), first]), middle([at(last), at(last + 1)]));
  });
}
