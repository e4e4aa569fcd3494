// A run's page is laid out for 1280x720, and magnified as a whole in a larger window.
import {scale} from '../draw/scale.svelte';

const kWidth = 1280, kHeight = 720, kLargest = 1.5;

function magnify(factor: number): void {
  scale.factor = factor;
  document.documentElement.style.setProperty('--scale', String(factor));
}

// Scales the page until the returned function is called. Browsers without the standard `zoom` keep its size.
export function fillWindow(): () => void {
  const largest = 'currentCSSZoom' in Element.prototype ? kLargest : 1;
  const fit = () => magnify(Math.max(1, Math.min(largest, innerWidth / kWidth, innerHeight / kHeight)));
  fit();
  addEventListener('resize', fit);
  return () => {
    removeEventListener('resize', fit);
    magnify(1);
  };
}

// Returns the pointer's position in the listening element's own pixels.
export function pointIn({currentTarget, clientX, clientY}: MouseEvent): {x: number; y: number} {
  const {left, top} = (currentTarget as Element).getBoundingClientRect();
  return {x: (clientX - left) / scale.factor, y: (clientY - top) / scale.factor};
}
