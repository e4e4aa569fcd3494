// What the pictures on a canvas are drawn with.
import {scale} from './scale.svelte';

export interface Style {
  fill?: string;
  stroke?: string;
  width?: number;
  dash?: number[];
  alpha?: number;
}
export interface Type {
  size: number;
  weight?: number;
  align?: 'left' | 'center' | 'right';
}
export interface Pen {
  lines(points: number[], style: Style): void; // x0, y0, x1, y1 of each
  strip(points: number[], style: Style): void; // one line through all
  box(x: number, y: number, width: number, height: number, round: number, style: Style): void;
  dot(x: number, y: number, radius: number, style: Style): void;
  path(d: string, x: number, y: number, scale: number, style: Style): void;
  text(text: string, x: number, y: number, type: Type, style: Style): void; // y: its middle
  measure(text: string, type: Type): number;
  within(x: number, y: number, width: number, height: number, draw: () => void): void;
}

const kPaths = new Map<string, Path2D>();

export class CanvasPen implements Pen {
  constructor(readonly g: CanvasRenderingContext2D, private readonly font: string) {
    g.lineCap = 'round';
    g.lineJoin = 'round';
    g.textBaseline = 'middle';
  }
  lines(points: number[], style: Style): void {
    this.g.beginPath();
    for (let i = 0; i < points.length; i += 4) {
      this.g.moveTo(points[i], points[i + 1]);
      this.g.lineTo(points[i + 2], points[i + 3]);
    }
    this.ink(style);
  }
  strip(points: number[], style: Style): void {
    this.g.beginPath();
    for (let i = 0; i < points.length; i += 2) this.g.lineTo(points[i], points[i + 1]);
    this.ink(style);
  }
  box(x: number, y: number, width: number, height: number, round: number, style: Style): void {
    this.g.beginPath();
    this.g.roundRect(x, y, width, height, round);
    this.ink(style);
  }
  dot(x: number, y: number, radius: number, style: Style): void {
    this.g.beginPath();
    this.g.arc(x, y, radius, 0, 7);
    this.ink(style);
  }
  path(d: string, x: number, y: number, scale: number, style: Style): void {
    let path = kPaths.get(d);
    if (!path) kPaths.set(d, (path = new Path2D(d)));
    this.g.save();
    this.g.translate(x, y);
    this.g.scale(scale, scale);
    this.ink(style, path);
    this.g.restore();
  }
  text(text: string, x: number, y: number, type: Type, style: Style): void {
    this.g.font = this.face(type);
    this.g.textAlign = type.align ?? 'left';
    this.g.globalAlpha = style.alpha ?? 1;
    this.g.fillStyle = style.fill!;
    this.g.fillText(text, x, y);
    this.g.globalAlpha = 1;
  }
  measure(text: string, type: Type): number {
    this.g.font = this.face(type);
    return this.g.measureText(text).width;
  }
  within(x: number, y: number, width: number, height: number, draw: () => void): void {
    this.g.save();
    this.g.beginPath();
    this.g.rect(x, y, width, height);
    this.g.clip();
    draw();
    this.g.restore();
  }

  private face({size, weight}: Type): string {
    return `${weight ?? 400} ${size}px ${this.font}`;
  }
  private ink({fill, stroke, width, dash, alpha}: Style, path?: Path2D): void {
    const {g} = this;
    g.globalAlpha = alpha ?? 1;
    if (fill) {
      g.fillStyle = fill;
      if (path) g.fill(path);
      else g.fill();
    }
    if (stroke) {
      g.strokeStyle = stroke;
      g.lineWidth = width ?? 1;
      g.setLineDash(dash ?? []);
      if (path) g.stroke(path);
      else g.stroke();
    }
    g.globalAlpha = 1;
  }
}

// A canvas's drawing surface in its own pixels, cleared.
export function surface(
  canvas: HTMLCanvasElement, width: number, height: number, ratio = (devicePixelRatio || 1) * scale.factor,
): CanvasRenderingContext2D {
  const w = Math.round(width * ratio), h = Math.round(height * ratio);
  if (canvas.width !== w || canvas.height !== h) Object.assign(canvas, {width: w, height: h});
  const g = canvas.getContext('2d')!;
  g.setTransform(ratio, 0, 0, ratio, 0, 0);
  g.clearRect(0, 0, width, height);
  return g;
}
