// Short, distinct labels for a set of message types.

// "DoViewChange", "do_view_change" and "RPCReply2" split into their words and numbers.
export const wordsOf = (name: string): string[] => name.match(/\p{Lu}+(?!\p{Ll})|\p{Lu}?\p{Ll}+|\p{L}+|\d+/gu) ?? ['?'];

const head = (word: string, length: number) => {
  const [first, ...rest] = word;
  return first.toUpperCase() + rest.slice(0, length - 1).join('').toLowerCase();
};

// Returns the labels that suit a name, the best first.
function candidates(name: string): string[] {
  const words = wordsOf(name), first = words[0], last = words.at(-1)!;
  const others = [...words.join('').toLowerCase()].slice(1).map(letter => head(first, 1) + letter);
  if (words.length === 1) return [head(first, 2), head(first, 3), ...others];
  const initials = (words.length > 3 ? [first, words[1], last] : words).map(word => head(word, 1)).join('');
  return [initials, head(first, 2) + head(last, 1), head(first, 1) + head(last, 2), ...others];
}

// Labels differ in more than their case, and do not depend on the order of the names.
export function badgesOf(names: string[]): Map<string, string> {
  const badges = new Map<string, string>(), taken = new Set<string>();
  const waiting = () => [...new Set(names)].sort().filter(name => !badges.has(name));
  const isFree = (label: string) => !taken.has(label.toLowerCase());
  const give = (name: string, label: string) => {
    badges.set(name, label);
    taken.add(label.toLowerCase());
  };
  // A label that fits two names goes to neither, as long as they have better ones.
  for (let round = 0; round < 3; ++round) {
    const wishes = waiting().map(name => [name, candidates(name)[round] ?? ''] as const);
    for (const [name, label] of wishes)
      if (label && isFree(label) && wishes.filter(([, other]) => other.toLowerCase() === label.toLowerCase()).length === 1)
        give(name, label);
  }
  for (const name of waiting()) {
    let label = candidates(name).find(isFree);
    for (let n = 1; !label || !isFree(label); ++n) label = head(wordsOf(name)[0], 1) + n;
    give(name, label);
  }
  return badges;
}
