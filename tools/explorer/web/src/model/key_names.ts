// The words that the shown run's story uses as keys and values.
import type {Opened} from '../core/protocol';

let keys: Record<string, string> = {}, values: string[] = [], words: string[] = [];

export function useStoryWords({key_names = {}, value_names = []}: Partial<Opened> = {}): void {
  keys = key_names;
  values = value_names;
  words = [...Object.values(key_names), ...value_names];
}

const kFirstPinnedKey = 2 ** 40; // only the liveness check uses these (protocols/commit/placement.h)

export const keyName = (key: unknown): string => keys[String(key)] ?? (Number(key) >= kFirstPinnedKey ? 'liveness key' : `k${String(key)}`);
// A program gets a number for each word (sim/core/story_words.h).
const kFirstValue = 7_140_000_000_301;
export const withValueWords = (text: string): string =>
  text.replace(/\b\d{13}\b/g, digits => values[Number(digits) - kFirstValue] ?? digits);
export const namedKeys = (): number[] => Object.keys(keys).map(Number);
export const beginsWithStoryWord = (text: string): boolean =>
  words.some(word => text.startsWith(word) && !/^[\p{L}\d_]/u.test(text.slice(word.length)));
