// A search never outlives its dialog.
import {afterEach, expect, it, vi} from 'vitest';
import {Errand} from './errand.svelte';

afterEach(() => void vi.unstubAllGlobals());

it('is running, and can be stopped, before the server has named the job', async () => {
  const asked: string[] = [], errand = new Errand();
  vi.stubGlobal('fetch', async (path: string, {method}: RequestInit) => {
    asked.push(`${method} ${path}`);
    return new Response(JSON.stringify({work: '1', state: 'stopped'}));
  });
  const done = errand.do('fuzz', {scenario: '{}', changes: []}, '1', 10);
  expect(errand.running).toBe('fuzz');
  await errand.stop();
  expect(asked).toContain('DELETE tasks/1');
  await done;
});
