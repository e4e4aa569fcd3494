// The space-time diagram as it is on the page, as a file: lines that stay sharp, or pixels for slides.
import {measureIn, svgOf} from '../../../../report/pages/diagram/svg.js';
import {MessageDiagram} from '../draw/diagram/message_diagram.svelte';
import type {Explorer} from '../model/explorer.svelte';
import {save} from './save';
import {theme} from './theme.svelte';

const kWide = 1400, kRow = 64, kMargin = 56; // pixels

export const diagramOf = (explorer: Explorer) => new MessageDiagram(explorer, measureIn(theme.palette.font));

export async function savePicture(explorer: Explorer, kind: 'svg' | 'png'): Promise<void> {
  const {palette} = theme, name = `${explorer.focus.run!.opened.name}.${kind}`, diagram = diagramOf(explorer);
  Object.assign(diagram, {width: kWide, height: kMargin + kRow * diagram.rows.length});
  const svg = svgOf(diagram.layout, color => palette[color], palette.font);
  if (kind === 'svg') return save(name, new Blob([svg], {type: 'image/svg+xml'}));
  const image = Object.assign(new Image(), {src: `data:image/svg+xml,${encodeURIComponent(svg)}`});
  const canvas = Object.assign(document.createElement('canvas'), {width: 2 * diagram.width, height: 2 * diagram.height});
  await image.decode();
  canvas.getContext('2d')!.drawImage(image, 0, 0, canvas.width, canvas.height);
  canvas.toBlob(blob => save(name, blob!), 'image/png');
}
