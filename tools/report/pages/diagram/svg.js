// Writes a diagram's shapes as SVG, and measures text as the browser will draw it.
import {escaped} from '../markup.js';
/**
 * @typedef {import('./chart.js').Color} Color
 */

/** @type {(attributes: Record<string, string | number | undefined>) => string} */
const written = attributes => Object.entries(attributes).filter(([, value]) => value !== undefined)
  .map(([name, value]) => ` ${name}="${escaped(String(value).replace(/(\.\d\d)\d+/g, '$1'))}"`).join('');

// XML forbids most control characters even as references, and half a surrogate pair has no encoding.
const NOT_XML = /[^\P{Cc}\t\n\r]|[\p{Cs}\ufffe\uffff]/gu;

/** @type {(color: Color) => string} */
const tokenOf = color => `var(--${color})`;

// A page leaves the colours to its style sheet. A file needs their values, and a font.
/** @type {(layout: import('./layout.js').Layout, valueOf?: (color: Color) => string, font?: string) => string} */
export function svgOf({shapes, scene: {frame: {width, height}}}, valueOf = tokenOf, font = undefined) {
  const parts = shapes.map(({tag, attributes, fill, stroke, text = '', title}) =>
    `<${tag}${written({...attributes, fill: fill ? valueOf(fill) : 'none', stroke: stroke && valueOf(stroke)})}>` +
    `${escaped(text)}${title ? `<title>${escaped(title)}</title>` : ''}</${tag}>`);
  const root = {xmlns: 'http://www.w3.org/2000/svg', width, height, viewBox: `0 0 ${width} ${height}`, 'font-family': font,
                'stroke-linecap': 'round', 'stroke-linejoin': 'round'};
  return `<svg${written(root)}><rect width="100%" height="100%" fill="${valueOf('bg')}"/>${parts.join('\n')}</svg>\n`
    .replace(NOT_XML, '\ufffd');
}

/** @type {(font: string) => import('./sheet.js').Measure} */
export function measureIn(font) {
  const SIZE = 100, MOST_KEPT = 5000, context = document.createElement('canvas').getContext('2d'), widths = new Map();
  return (text, size, bold) => {
    const key = `${bold ? 'b' : 'n'}${text}`;
    if (widths.size > MOST_KEPT) widths.clear();
    if (!widths.has(key)) {
      context.font = `${bold ? 600 : 400} ${SIZE}px ${font}`;
      widths.set(key, context.measureText(text).width / SIZE);
    }
    return widths.get(key) * size;
  };
}
