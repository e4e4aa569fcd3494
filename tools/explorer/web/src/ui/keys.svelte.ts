// Keys and what they do, in one list: the page acts on it, and the help shows it.
export interface Command {
  keys: string[];
  says?: string; // absent: not worth a line in the help
  label?: string; // for the help, in place of many keys
  run: (key: string) => void;
}

const kPlace = 'ordain-letters';
class Keys {
  private on = $state(true);
  constructor() {
    try {
      this.on = localStorage.getItem(kPlace) !== 'off';
    } catch { /* nothing is kept, then */ }
  }
  get letters(): boolean {
    return this.on;
  }
  set letters(on: boolean) {
    this.on = on;
    try {
      localStorage.setItem(kPlace, on ? 'on' : 'off');
    } catch { /* as above */ }
  }
}
export const keys = new Keys();

const kTyping = 'input:not([type=checkbox]), textarea, select, [contenteditable], .cm-editor';

// The space bar presses a button only if the keyboard has put the focus there.
let clicked: Node | null = null;
addEventListener('pointerdown', event => (clicked = (event.target as Element).closest('button, summary')), true);
addEventListener('keydown', event => event.key === 'Tab' && (clicked = null), true);

// Says whether a key was one of ours.
export function handle(event: KeyboardEvent, commands: Command[]): boolean {
  if (event.altKey || event.defaultPrevented) return false;
  const key = event.ctrlKey || event.metaKey ? `Ctrl+${event.shiftKey ? 'Shift+' : ''}${event.key.toUpperCase()}` : event.key;
  const target = event.target as Element;
  if (target.closest(kTyping) || document.querySelector('dialog[open]')) return false;
  const button = target.closest('button, a, summary, [role=button], [role=tab]');
  const pressed = key === ' ' && button && !button.contains(clicked);
  if (pressed || (key.length === 1 && key !== ' ' && !keys.letters)) return false;
  const command = commands.find(c => c.keys.includes(key));
  if (!command) return false;
  event.preventDefault();
  if (key === ' ' && button instanceof HTMLElement) button.blur(); // or releasing the key would press it
  command.run(key);
  return true;
}
