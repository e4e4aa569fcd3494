// Decides which steps and messages of a chart are folded away.
/**
 * @typedef {import('./chart.js').Point} Point
 */

/** @type {(point: Point, folded: boolean) => void} */
function setFolded(point, folded) {
  point.folded = folded;
  for (const arrow of point.sent) arrow.folded = folded;
}

// Shows the steps and messages that lead to the point, but not those steps' other messages.
/** @type {(point: Point) => void} */
function unfoldCauses(point) {
  for (let effect = point; effect.cause; effect = effect.cause) {
    if (effect.received) effect.received.folded = false;
    if (!effect.cause.folded) return;
    effect.cause.folded = false;
  }
}

// Folds periodic traffic. A step is periodic if a timer or a periodic message starts it, and it
// repeats an earlier step of its row. The first loss of each kind of message in a row is shown too.
/** @type {(points: Point[]) => void} */
export function foldPeriodic(points) {
  const seen = new Set();
  /** @type {(key: string) => boolean} */
  const isNew = key => !seen.has(key) && !!seen.add(key);
  for (const point of points) {
    const {cause, received} = point, isFirst = isNew(`${point.row} ${point.signature}`);
    const isQuiet = received ? received.folded : !cause || cause.folded;
    setFolded(point, !!isQuiet && !isFirst && !point.notable);
    for (const arrow of point.sent) {
      if (arrow.lost && isNew(`lost ${arrow.row} ${arrow.name}`)) point.folded = arrow.folded = false;
    }
    if (!point.folded) unfoldCauses(point);
  }
}

// Shows only the notable steps, and the messages that they receive.
/** @type {(points: Point[]) => void} */
export function foldAllButNotable(points) {
  for (const point of points) {
    setFolded(point, true);
    point.folded = !point.notable;
    if (point.notable && point.received) point.received.folded = point.received.from.folded = false;
  }
}

/** @type {(points: Point[]) => void} */
export function unfold(points) {
  for (const point of points) setFolded(point, false);
}
