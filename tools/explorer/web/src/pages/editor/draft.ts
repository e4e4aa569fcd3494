// The editor's unsaved text, kept for the browser tab. The address holds it too, but only after a
// delay, and only in the history entry where it was typed.
const kPlace = 'ordain-draft', kShown = 'ordain-shown:';

interface Draft {
  origin: string; // the address at which editing began
  address: string; // the latest one
  text: string;
}

// Returns the draft that belongs to the current address, if there is one.
export function keptDraft(): Draft | undefined {
  try {
    const draft = JSON.parse(sessionStorage.getItem(kPlace) ?? 'null') as Draft | null;
    return draft && [draft.origin, draft.address].includes(location.hash) ? draft : undefined;
  } catch {
    return undefined;
  }
}

// Without a text, forgets the draft.
export function keepDraft(origin: string, text?: string): void {
  try {
    if (text === undefined) sessionStorage.removeItem(kPlace);
    else sessionStorage.setItem(kPlace, JSON.stringify({origin, address: location.hash, text}));
  } catch { /* the address alone has it, then */ }
}

// Returns the version of a file that this tab's editor has shown, and that Save may therefore replace.
export function shownVersion(file: string): string | undefined {
  try {
    return sessionStorage.getItem(kShown + file) ?? undefined;
  } catch {
    return undefined;
  }
}
export function keepShownVersion(file: string, version: string): void {
  try {
    sessionStorage.setItem(kShown + file, version);
  } catch { /* Save shows the file first, then */ }
}
