// The browser changes its address at once, and reports that later. A page that writes its own
// address in between would cancel the reader's navigation.
let current = '';

/** Returns the browser's address, which the shown page may replace from now on. */
export function acceptAddress(): string {
  return (current = location.hash);
}

/** Writes the shown page's address, unless the reader is leaving that page. */
export function recordAddress(address: string, how: 'pushState' | 'replaceState' = 'replaceState'): void {
  if (location.hash !== current) return;
  history[how](history.state, '', address);
  acceptAddress();
}

/** Marks the history entry as the reader's own work. A reload and Back keep the mark, and a copied link does not. */
export function claimAddress(): void {
  if (location.hash === current) history.replaceState({isOwn: true}, '');
}
export const isOwnAddress = (): boolean => !!history.state?.isOwn;
