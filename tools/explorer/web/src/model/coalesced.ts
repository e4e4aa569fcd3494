// Returns a function that starts `work`. Calls during the work make it run once more afterwards.
export function coalesced(work: () => Promise<void>): () => Promise<void> {
  let isWanted = false, isRunning = false;
  return async () => {
    isWanted = true;
    if (isRunning) return;
    isRunning = true;
    try {
      while (isWanted) {
        isWanted = false;
        await work();
      }
    } finally {
      isRunning = false;
    }
  };
}
