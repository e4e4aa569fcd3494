// Bars that pictures over time share, in the shapes that mean the same everywhere: full is settled,
// outlined is nearly so, dashed is not yet, hatched cannot act, dots are down.
import type {Pen, Type} from '../../draw/pen';
import type {Palette} from '../../draw/palette';

export type BarLook = 'full' | 'outlined' | 'dashed' | 'hatched';
export interface Bar {
  x0: number;
  x1: number;
  y: number; // its middle
  look: BarLook;
  tone: string; // a colour
  texts: string[]; // the first that has room stands inside
  half?: number; // of its height
}

const kType: Type = {size: 12, weight: 600};

// `from`: where the picture begins, so that words stay in sight.
export function drawBar(pen: Pen, palette: Palette, from: number, bar: Bar): void {
  const {x0, x1, y, look, tone, half = 9} = bar, width = Math.max(3, x1 - x0);
  if (look === 'full') pen.box(x0, y - half, width, 2 * half, 4, {fill: tone});
  else {
    const inner = [x0 + 1, y - half + 1, Math.max(2, width - 2), 2 * half - 2] as const;
    pen.box(...inner, 4, {fill: palette.bg});
    if (look === 'outlined') pen.box(...inner, 4, {fill: tone, alpha: 0.16});
    if (look === 'hatched') hatch(pen, palette, ...inner);
    pen.box(...inner, 4, {stroke: tone, width: 1.5, dash: look === 'outlined' ? undefined : [4, 3]});
  }
  const begin = Math.max(x0, from), text = bar.texts.find(t => pen.measure(t, kType) + 14 < x1 - begin);
  if (!text) return;
  if (look === 'hatched') pen.box(begin + 4, y - 6.5, pen.measure(text, kType) + 7, 13, 3, {fill: palette.bg});
  const ink = look === 'full' ? palette['on-tone'] : look === 'outlined' ? tone : palette.ink;
  pen.text(text, begin + 8, y + 0.5, kType, {fill: ink});
}

function hatch(pen: Pen, palette: Palette, x: number, y: number, width: number, height: number): void {
  const lines: number[] = [];
  for (let at = x - height; at < x + width; at += 7) lines.push(at, y + height, at + height, y);
  pen.within(x, y, width, height, () => pen.lines(lines, {stroke: palette['line-2'], width: 1.5}));
}

export function drawDown(pen: Pen, palette: Palette, x0: number, x1: number, y: number, back: boolean): void {
  pen.lines([x0 + 9, y, x1 - 6, y], {stroke: palette['line-2'], width: 1.5, dash: [1.5, 5]});
  drawCross(pen, palette, x0, y, 4.5);
  if (back) pen.dot(x1, y, 4.5, {fill: palette.bg, stroke: palette['ink-2'], width: 1.8});
}
export function drawCross(pen: Pen, palette: Palette, x: number, y: number, half: number): void {
  const lines = [x - half, y - half, x + half, y + half, x + half, y - half, x - half, y + half];
  pen.lines(lines, {stroke: palette.fault, width: 2.2});
}
