// Turns a protocol's action into a form, and the filled form into an entry of the story.
import type {Action, Entry, Offer, StoryLine} from '../../core/play_protocol';
import {sentence, title} from '../story';

const kKeys = 'xyzabcdefghij';
const kLetters = 'ABCDEFGHIJKLMNOPQRSTUVWXYZ';
const kWords = ['red', 'blue', 'green', 'yellow', 'purple', 'orange'];

export const labelOf = ({name, text, arguments: all}: Action) => (all.length ? `${title(all[0].type === 'text' ? text : name)}…` : title(text));

// Splits "put x = 1" into the text before each argument, and the text after the last one.
export function phrases({name, text, arguments: all}: Action): string[] {
  const words = text.replace(' [', ': ').replace(']', '').replace(name, title(name)).split(/(\W)/);
  const before = all.filter(({type}) => type !== 'text').map(({example}) => words.splice(0, words.indexOf(example) + 1).slice(0, -1).join('').trim());
  return [...before, words.join('').trim()];
}

// Each use of an action gets new values, so that the user can tell its writes apart. `spreads` also
// gives each put a new key.
export function suggested(action: Action, story: StoryLine[], spreads: boolean): string[] {
  const uses = story.filter(({entry}) => action.name in entry).length;
  return action.arguments.map(({type, example}) => {
    if (type === 'key' && uses && spreads && action.name === 'put') return kKeys[uses % kKeys.length];
    if (type !== 'value' || !uses) return example;
    if (/^\d+$/.test(example)) return String(Number(example) + uses);
    const all = /^[A-Z]$/.test(example) ? [...kLetters] : kWords;
    return all[(all.indexOf(example) + uses) % all.length] + (uses < all.length ? '' : uses);
  });
}

export function entryOf(action: Action, values: string[], to?: string, client?: string): Entry {
  const text = JSON.stringify(action.entry).replace(/"\$(\d+)"/g, (_, index) => {
    const value = values[index].trim();
    return action.arguments[index].type === 'value' && /^(0|-?[1-9]\d{0,14})$/.test(value) ? value : JSON.stringify(value);
  });
  return {...JSON.parse(text), ...(action.takes_to && {...(to && {to}), ...(client && {client})})};
}

// Returns an entry in the words of the button that made it.
export function describe({text, entry}: StoryLine, {actions}: Offer): string {
  const {groups} = (entry.partition ?? {}) as {groups?: string[][]}, {target, speed} = (entry.slow ?? {}) as Record<string, unknown>;
  if (groups) return `Partition ${groups.map(side => [side].flat().join(', ')).join(' | ')}`;
  if (target && speed) return `Slow ${target} down to ${speed}`;
  if (!actions.some(action => action.takes_to && action.name in entry)) return sentence(text);
  return sentence(text) + (entry.client ? ` from ${entry.client}` : '') + (entry.to ? ` via ${entry.to}` : '');
}
