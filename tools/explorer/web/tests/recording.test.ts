// A run of a custom protocol as one file: it opens from disk and plays without a simulator.
import {execFileSync} from 'node:child_process';
import {existsSync, mkdtempSync, rmSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {dirname, join} from 'node:path';
import {pathToFileURL} from 'node:url';
import {afterAll, expect, it} from 'vitest';
import {kProgram, kRoot, Reader} from './browser';

const visits = join(dirname(kProgram), 'tests/consumer/visits'), folder = mkdtempSync(join(tmpdir(), 'ordain-'));
let reader: Reader | undefined;
afterAll(async () => {
  rmSync(folder, {recursive: true});
  await reader?.close();
});

it.skipIf(!existsSync(visits))('plays a recorded failure, and says why it cannot be changed', async () => {
  const file = join(folder, 'run.html'), about = '</script><!-- text';
  execFileSync(visits, ['run', join(kRoot, 'tests/consumer/forgets.json'), '--set', `/about="${about}"`, '--trace', file], {
    env: {...process.env, ORDAIN_PAGE: join(kRoot, 'build/page/site')},
  });
  reader = await Reader.start();
  const page = await reader.open('', {url: pathToFileURL(file).href});
  await page.locator('.when .bad').getByText('Violated: Counted once').waitFor();
  await page.getByRole('note').getByText('This file is a recording').waitFor();
  expect(await page.locator('.cluster .changed').allTextContents()).toEqual(['counts [0, 1, 0]']);
  expect(await page.getByRole('button', {name: /Next seed|Rerun|single faults/}).count()).toBe(0);

  await page.getByText('n2 crashes.').click();
  await page.getByRole('columnheader', {name: 'n2 (down)'}).waitFor();
  await page.keyboard.press('Home');
  await page.getByRole('row', {name: 'counts [0, 0, 0] [0, 0, 0] [0, 0, 0]'}).waitFor();
  await page.locator('.why').getByText(about).waitFor();
  await page.keyboard.press('r');
  await page.getByRole('alert').getByText('cannot be changed').waitFor();
  expect(reader.complaints).toEqual([]);
});
