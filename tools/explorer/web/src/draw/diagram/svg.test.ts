import {expect, it} from 'vitest';
import {svgOf} from '../../../../../report/pages/diagram/svg.js';

it('writes only characters that XML and a data URL allow', () => {
  const text = 'a\0\x1b\uffff\ud83d<😀\n', shapes = [{tag: 'text', attributes: {'aria-label': text}, text, title: text}];
  const svg = svgOf({shapes, scene: {frame: {width: 1, height: 1}}} as unknown as Parameters<typeof svgOf>[0]);
  expect(svg.split(`a${'\ufffd'.repeat(4)}&#60;😀\n`)).toHaveLength(4);
  expect(() => encodeURIComponent(svg)).not.toThrow();
});
