// Measures how crowded a run's screen is. `measure` runs in the page, so it can use nothing else of this module.
export interface Legibility {
  controls: string[]; // outside the pictures; a frame's chooser and its buttons count
  medianText: number; // px as rendered, weighted by characters
  pictureShare: number; // of the window's area
  flaws: string[]; // what overlaps, is cut off, or cannot be measured
}

export function measure(): Legibility {
  interface Box {element: Element; name: string; left: number; right: number; top: number; bottom: number}
  const kTolerance = 2; // px
  const isSeen = (element: Element) => element.checkVisibility({visibilityProperty: true, opacityProperty: true}) && !element.closest('.sr, option, title');
  const all = (selector: string) => [...document.querySelectorAll(selector)].filter(isSeen);
  const nameOf = (element: Element) => element.getAttribute('aria-label') ?? element.textContent!.trim();

  const sizes: number[] = [], boxes: Box[] = [];
  const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT), range = document.createRange();
  while (walker.nextNode()) {
    const element = walker.currentNode.parentElement!, name = walker.currentNode.textContent!.trim();
    range.selectNodeContents(walker.currentNode);
    if (!name || !isSeen(element) || !range.getBoundingClientRect().width) continue;
    const matrix = element instanceof SVGGraphicsElement ? element.getScreenCTM()! : undefined;
    const size = parseFloat(getComputedStyle(element).fontSize) * (matrix ? Math.hypot(matrix.a, matrix.b) : element.currentCSSZoom);
    sizes.push(...Array<number>(name.replace(/\s/g, '').length).fill(size));
    for (const {left, right, top, bottom} of range.getClientRects()) {
      const leading = Math.max(0, bottom - top - size) / 2;
      boxes.push({element, name, left, right, top: top + leading, bottom: bottom - leading});
    }
  }

  // The box of an SVG control, such as a diagonal link, says little about what it covers. Its text is compared.
  const controls = all('a[href], button, input, select, textarea, summary, [role=button], [role=slider], [role=tab]');
  for (const element of controls.filter(one => one instanceof HTMLElement)) {
    const {left, right, top, bottom} = element.getBoundingClientRect();
    boxes.push({element, name: nameOf(element), left, right, top, bottom});
  }
  const flaws = boxes.flatMap((a, i) => boxes.slice(i + 1).filter(b =>
    !a.element.contains(b.element) && !b.element.contains(a.element) &&
    Math.min(a.right, b.right) - Math.max(a.left, b.left) > kTolerance && Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > kTolerance,
  ).map(b => `"${a.name}" overlaps "${b.name}"`));

  const pictures = all('[data-picture]');
  for (const element of [document.documentElement, ...pictures])
    if (element.scrollHeight > element.clientHeight + kTolerance || element.scrollWidth > element.clientWidth + kTolerance)
      flaws.push(`${element.getAttribute('aria-label') ?? 'the page'} does not fit`);
  if (all('[data-picture] canvas').length) flaws.push('the text on a canvas cannot be measured');

  const area = pictures.map(one => one.getBoundingClientRect()).reduce((sum, {width, height}) => sum + width * height, 0);
  return {
    controls: controls.filter(one => !one.closest('[data-picture]')).map(nameOf),
    medianText: sizes.sort((a, b) => a - b)[sizes.length >> 1],
    pictureShare: area / (innerWidth * innerHeight),
    flaws,
  };
}
