// The marks of messages, in one place for pictures in the document, on a canvas and in saved files.
// Shapes keep their meaning everywhere: full is settled, hollow asks or answers, a cross refuses.
import type {Shape} from '../model/family';

export type Ink = 'tone' | 'on' | 'bg' | 'fault';
export interface Mark {
  d: string; // an SVG path around 0,0
  fill?: Ink;
  stroke?: Ink;
  width?: number;
}

const square = (half: number, round: number) =>
  `M${-half + round} ${-half}H${half - round}Q${half} ${-half} ${half} ${-half + round}V${half - round}`
  + `Q${half} ${half} ${half - round} ${half}H${-half + round}Q${-half} ${half} ${-half} ${half - round}`
  + `V${-half + round}Q${-half} ${-half} ${-half + round} ${-half}Z`;
const circle = (r: number) => `M${-r} 0A${r} ${r} 0 1 1 ${r} 0A${r} ${r} 0 1 1 ${-r} 0Z`;
const kDiamond = 'M0 -12L12 0L0 12L-12 0Z';
const kTick = 'M-4 .3L-1.2 3.2L4.3 -3';
const kCross = 'M-3.2 -3.2L3.2 3.2M3.2 -3.2L-3.2 3.2';

export const kShapes = {
  dot: [{d: circle(4.5), fill: 'tone'}],
  'hollow dot': [{d: circle(4), fill: 'bg', stroke: 'tone', width: 1.8}],
  square: [{d: square(4.5, 2), fill: 'tone'}],
  'hollow square': [{d: square(4.5, 2), fill: 'bg', stroke: 'tone', width: 1.6}],
  cell: [{d: square(10.5, 4.5), fill: 'tone', stroke: 'bg', width: 2}],
  'hollow cell': [{d: square(10, 4.5), fill: 'bg', stroke: 'tone', width: 1.8}],
  'wide cell': [{d: 'M-10.5 -10h21q4.5 0 4.5 4.5v11q0 4.5 -4.5 4.5h-21q-4.5 0 -4.5 -4.5v-11q0 -4.5 4.5 -4.5Z', fill: 'bg', stroke: 'tone', width: 1.8}],
  ask: [{d: kDiamond, fill: 'bg', stroke: 'tone', width: 2}],
  yes: [
    {d: kDiamond, fill: 'tone', stroke: 'bg', width: 1.5},
    {d: kTick, stroke: 'on', width: 2.2},
  ],
  no: [
    {d: kDiamond, fill: 'bg', stroke: 'tone', width: 2},
    {d: kCross, stroke: 'tone', width: 2},
  ],
  lost: [{d: 'M-5 -5L5 5M5 -5L-5 5', stroke: 'fault', width: 2.2}],
} satisfies Record<Shape, Mark[]>;

export const marksOf = (shape: Shape): Mark[] => kShapes[shape];
// Text stands inside these; "?" is what an asking diamond says by itself.
export const textInk = (shape: Shape): Ink => (shape === 'cell' ? 'on' : 'tone');
// Shortens a word to the width of a cell.
export const cellText = (value: string) => (/^-?\d+$/.test(value) ? value : value.slice(0, 3));
export const kSmall: ReadonlySet<Shape> = new Set<Shape>(['dot', 'hollow dot', 'square', 'hollow square']);
