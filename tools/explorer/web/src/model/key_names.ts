// The words that the shown run's story uses as keys.
let words: Record<string, string> = {};

export function useKeyNames(names: Record<string, string> = {}): void {
  words = names;
}

export const keyName = (key: unknown): string => words[String(key)] ?? `k${String(key)}`;
