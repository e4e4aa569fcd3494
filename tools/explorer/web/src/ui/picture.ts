// The space-time diagram as it is on the page, as a file: lines that stay sharp, or pixels for slides.
import {CanvasPen, surface, type Pen} from '../draw/pen';
import {SvgPen} from '../draw/svg_pen';
import {drawTimeline} from '../draw/timeline';
import {drawLogicalTime} from '../draw/timeline/logical';
import {Grid} from '../draw/timeline/logical_grid';
import {drawPresent} from '../draw/timeline/present';
import {Layout, type Scene} from '../draw/timeline/scene';
import type {Explorer} from '../model/explorer.svelte';
import {kMostNodes} from '../model/logical/clocks';
import {Diagram} from '../model/logical/diagram';
import {exchange} from '../model/trace';
import {save} from './save';
import {theme} from './theme.svelte';

const kWide = 1400, kRow = 44, kMargin = 56; // pixels

export function sceneOf(explorer: Explorer, width: number, height: number, mark?: number): Scene {
  const {focus, zoom, traced, details, family, lanes, cuts, shown: rows} = explorer, run = focus.run!;
  return {
    run, details, family, lanes, cuts, rows, axis: focus.axis, from: zoom.from, to: zoom.to, width, height,
    palette: theme.palette, near: traced ? exchange(run, focus.step) : null, chosen: focus.message, mark,
  };
}

// Returns nothing while no clocks are shown. A live run has none, because it reports only some messages.
export function diagramOf({focus, logical, hidden, live}: Explorer): Diagram | undefined {
  if (!logical.kind || live || focus.run!.opened.nodes.length > kMostNodes) return undefined;
  return new Diagram(focus.run!, logical.kind, hidden ? focus.step : Infinity);
}

export function savePicture(explorer: Explorer, kind: 'svg' | 'png'): void {
  const {logical, focus: {run, step}} = explorer, {palette} = theme, {font, bg} = palette, name = `${run!.opened.name}.${kind}`;
  const diagram = diagramOf(explorer), height = kMargin + kRow * (diagram?.rows ?? explorer.shown).length;
  const draw = (pen: Pen) => {
    if (diagram) {
      const grid = new Grid(diagram, kWide, height, logical.centre);
      return drawLogicalTime(pen, {grid, palette, step, selected: diagram.selection(logical.event, step)});
    }
    const scene = sceneOf(explorer, kWide, height), layout = new Layout(scene);
    drawTimeline(pen, scene, layout);
    drawPresent(pen, scene, layout, explorer);
  };
  const canvas = document.createElement('canvas'), pixels = new CanvasPen(surface(canvas, kWide, height, 2), font);
  if (kind === 'svg') {
    const pen = new SvgPen(kWide, height, bg, font, (text, type) => pixels.measure(text, type));
    draw(pen);
    return save(name, new Blob([pen.file()], {type: 'image/svg+xml'}));
  }
  pixels.box(0, 0, kWide, height, 0, {fill: bg});
  draw(pixels);
  canvas.toBlob(blob => save(name, blob!), 'image/png');
}
