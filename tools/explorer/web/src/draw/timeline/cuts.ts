import type {Pen} from '../pen';
import type {Layout, Scene} from './scene';

// A band over the rows of each side without a majority. Successive sides differ in shade.
export function drawCuts(pen: Pen, scene: Scene, at: Layout, inset = 2): void {
  for (const {start, end, apart} of scene.cuts) {
    const x0 = at.x(start), x1 = at.x(end);
    if (x1 < at.left || x0 > at.right) continue;
    apart.forEach((side, i) => {
      for (const y of side.flatMap(name => at.y(name) ?? []))
        pen.box(x0, y - at.row / 2 + inset, x1 - x0, at.row - 2 * inset, 0, {fill: scene.palette.fault, alpha: i % 2 ? 0.16 : 0.07});
    });
  }
}
