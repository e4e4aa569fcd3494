// How far the reader came in each lesson; it stays in their browser.
const kPlace = 'ordain-lessons';
export interface Progress {
  part: number; // where they were last
  done: boolean; // whether they have reached the end, with an answer to each question
  address?: string; // that restores their answers
}

export function progress(): {[file: string]: Progress} {
  try {
    return JSON.parse(localStorage.getItem(kPlace) ?? '{}') ?? {};
  } catch {
    return {};
  }
}
export function remember(file: string, now: Progress): void {
  try {
    localStorage.setItem(kPlace, JSON.stringify({...progress(), [file]: now}));
  } catch { /* a page from disk may not keep anything */ }
}
