// Shows every view of a run at several moments, and collects each value that went wrong on its way to
// the screen. Both functions run in the page, so they can use nothing else of this module.
interface Watched {
  flaws: Set<string>;
  unanswered: number; // requests to the core
}
declare global {
  interface Window { watched: Watched }
}

// Watches all text, attributes and drawing, including what is shown for only one frame.
export function watch(): void {
  const watched: Watched = (window.watched = {flaws: new Set(), unanswered: 0});
  const check = (place: string, text: string | null) => {
    if (/Infinity|NaN|undefined|\[object /.test(text ?? '')) watched.flaws.add(`${place}: ${text!.slice(0, 200)}`);
  };
  const checkNode = (node: Node) => {
    if (node instanceof Text) check(node.parentElement?.localName ?? 'text', node.data);
    if (!(node instanceof Element)) return;
    // A link to a run is Base64, which can spell any word.
    for (const {name, value} of node.attributes) if (name !== 'href') check(`${node.localName} ${name}`, value);
  };
  const checkTree = (node: Node) => {
    checkNode(node);
    node.childNodes.forEach(checkTree);
  };
  new MutationObserver(records => records.forEach(({target, addedNodes}) => {
    checkNode(target);
    addedNodes.forEach(checkTree);
  })).observe(document.body, {subtree: true, childList: true, characterData: true, attributes: true});

  const canvas = CanvasRenderingContext2D.prototype;
  for (const name of ['fillText', 'moveTo', 'lineTo', 'rect', 'roundRect', 'fillRect', 'arc', 'translate'] as const)
    canvas[name] = new Proxy(canvas[name], {apply(draw, context, values: unknown[]) {
      for (const value of values) if (!Number.isFinite(value)) check(`canvas ${name}`, String(value));
      Reflect.apply(draw, context, values);
    }}) as never;

  const answered = () => void --watched.unanswered;
  Worker.prototype.postMessage = new Proxy(Worker.prototype.postMessage, {apply(post, worker: Worker, [message]) {
    worker.addEventListener('message', answered);
    if ('number' in message) ++watched.unanswered;
    Reflect.apply(post, worker, [message]);
  }});
}

// Ends at the violation, in the first view. Returns the flaws since the previous call.
export async function sweep(): Promise<string[]> {
  const {watched} = window;
  const all = (selector: string) => [...document.querySelectorAll<HTMLElement>(selector)];
  const press = (key: string) => document.body.dispatchEvent(new KeyboardEvent('keydown', {key, bubbles: true}));
  const settle = async () => {
    do await new Promise(done => requestAnimationFrame(() => setTimeout(done)));
    while (watched.unanswered > 0);
  };
  // Painting would take most of the time. Hidden elements are still laid out and drawn into.
  document.body.style.visibility = 'hidden';
  const steps = all('[role=tabpanel] ol > li > button:first-of-type');
  const chooser = document.querySelector<HTMLSelectElement>('select[aria-label=Picture]');
  const pictures = [...chooser?.options ?? []].map(option => () => {
    option.selected = true;
    chooser!.dispatchEvent(new Event('change', {bubbles: true}));
  });
  const choices = [pictures, ...['[role=tab]', '[aria-label=Group] button'].map(selector => all(selector).map(button => () => button.click()))];
  if (!steps.length || !pictures.length) watched.flaws.add(`no counterexample or no views: ${document.body.textContent!.slice(0, 400)}`);
  for (const move of [() => steps[steps.length >> 1]?.click(), () => press('Home'), () => press('v')]) {
    move();
    for (let i = Math.max(...choices.map(options => options.length)); i-- > 0;) {
      for (const options of choices) options[i]?.();
      await settle();
    }
  }
  document.body.style.visibility = '';
  const flaws = [...watched.flaws];
  watched.flaws.clear();
  return flaws;
}
