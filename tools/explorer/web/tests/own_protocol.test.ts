// Another project's program serves the page, and simulates for it what the page's core does not know.
import {type ChildProcess, spawn} from 'node:child_process';
import {existsSync} from 'node:fs';
import {dirname, join} from 'node:path';
import {afterAll, expect, it} from 'vitest';
import {kProgram, kRoot, Reader} from './browser';

const visits = join(dirname(kProgram), 'tests/consumer/visits');
let reader: Reader | undefined, server: ChildProcess | undefined;
afterAll(async () => {
  server?.kill();
  await reader?.close();
});

it.skipIf(!existsSync(visits))('shows a run of a protocol that does not ship, and steps back in it', async () => {
  server = spawn(visits, ['serve', join(kRoot, 'tests/consumer'), '--port', '0'], {
    stdio: ['ignore', 'pipe', 'inherit'], env: {...process.env, ORDAIN_PAGE: join(kRoot, 'build/page/site')},
  });
  let url = '';
  for await (const said of server.stdout!) if ((url = /http:\S+/.exec(String(said))?.[0] ?? '')) break;
  reader = await Reader.start();
  const page = await reader.open('#/run?scenario=forgets.json', {url});
  await page.locator('.when .bad').getByText('Violated: Counted once').waitFor();
  await page.getByText('n2 crashes.').click();
  await page.locator('.say').getByText('n2 crashes').waitFor();
  expect(reader.complaints).toEqual([]);
});
