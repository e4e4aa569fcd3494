// Keys and what they do, in one list: the page acts on it, and the help shows it.
export interface Command {
  keys: string[];
  says?: string; // absent: not worth a line in the help
  run: () => void;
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

// Says whether a key was one of ours.
export function handle(event: KeyboardEvent, commands: Command[]): boolean {
  if (event.altKey || event.defaultPrevented) return false;
  const key = event.ctrlKey || event.metaKey ? `Ctrl+${event.shiftKey ? 'Shift+' : ''}${event.key.toUpperCase()}` : event.key;
  const target = event.target as Element;
  if (target.closest(kTyping) || document.querySelector('dialog[open]')) return false;
  const pressed = event.key === ' ' && target.closest('button, a, summary, [role=button], [role=tab]');
  if (pressed || (key.length === 1 && key !== ' ' && !keys.letters)) return false;
  const command = commands.find(c => c.keys.includes(key));
  if (!command) return false;
  event.preventDefault();
  command.run();
  return true;
}
