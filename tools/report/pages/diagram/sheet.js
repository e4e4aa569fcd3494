// The shapes of a diagram in layers, and its labels, of which none covers another.
/**
 * @typedef {import('./chart.js').Color} Color
 * @typedef {{tag: string, attributes: Record<string, string | number>, fill?: Color, stroke?: Color,
 *            text?: string, title?: string}} Shape
 * @typedef {{left: number, top: number, right: number, bottom: number}} Box
 * @typedef {{size: number, color: Color, bold?: boolean, kind?: string, title?: string}} Type
 * @typedef {(text: string, size: number, bold?: boolean) => number} Measure
 */

export class Sheet {
  /** @type {Shape[]} */
  back = [];
  /** @type {Shape[]} */
  front = [];
  /** @type {Box[]} */
  #taken = [];

  /**
   * @param {Box} bounds  of the labels
   * @param {Measure} measure
   */
  constructor(bounds, measure) {
    this.bounds = bounds;
    this.measure = measure;
  }

  // Keeps labels away from a mark.
  /** @type {(x: number, y: number, dx: number, dy?: number) => void} */
  reserve(x, y, dx, dy = dx) {
    this.#taken.push({left: x - dx, right: x + dx, top: y - dy, bottom: y + dy});
  }

  // Centres the text on the first of the places that is free. Returns whether there was one.
  /** @type {(text: string, places: [number, number][], type: Type) => boolean} */
  label(text, places, type) {
    const {bounds} = this, dx = this.measure(text, type.size, type.bold) / 2 + 2, dy = type.size * 0.55;
    if (2 * dx > bounds.right - bounds.left) return false;
    for (const [wanted, y] of places) {
      if (wanted < bounds.left || wanted > bounds.right || y - dy < bounds.top || y + dy > bounds.bottom) continue;
      const x = Math.max(bounds.left + dx, Math.min(bounds.right - dx, wanted));
      if (this.#taken.some(box => x - dx < box.right && box.left < x + dx && y - dy < box.bottom && box.top < y + dy)) continue;
      this.reserve(x, y, dx + 2, dy);
      this.write(text, x, y, type, {'paint-order': 'stroke', 'stroke-width': 4}).stroke = 'bg';
      return true;
    }
    return false;
  }

  /** @type {(text: string, x: number, y: number, type: Type, more?: Shape['attributes']) => Shape} */
  write(text, x, y, {size, color, bold, kind, title}, more = {}) {
    const attributes = {x, y: y + size * 0.35, 'font-size': size, 'font-weight': bold ? 600 : undefined,
                        'text-anchor': 'middle', class: kind, ...more};
    const shape = {tag: 'text', attributes, fill: color, text, title};
    this.front.push(shape);
    return shape;
  }
}

/** @type {(d: string, stroke: Color, width: number, more?: Shape['attributes'], title?: string) => Shape} */
export const path = (d, stroke, width, more = {}, title = undefined) =>
  ({tag: 'path', attributes: {d, 'stroke-width': width, ...more}, stroke, title});

/** @type {(x: number, y: number, radius: number) => string} */
export const cross = (x, y, r) => `M${x - r} ${y - r}l${2 * r} ${2 * r}m0 ${-2 * r}l${-2 * r} ${2 * r}`;

/** @type {(x: number, y: number, r: number, fill: Color, more?: Shape['attributes']) => Shape} */
export const circle = (cx, cy, r, fill, more = {}) => ({tag: 'circle', attributes: {cx, cy, r, ...more}, fill});

/** @type {(box: Box, fill: Color, more?: Shape['attributes']) => Shape} */
export const rectangle = ({left, top, right, bottom}, fill, more = {}) =>
  ({tag: 'rect', attributes: {x: left, y: top, width: Math.max(0, right - left), height: bottom - top, ...more}, fill});
