// Shrunk failures differ from the shipped runs: they end at once, have idle nodes and omit most of a
// protocol's work. `./dev accept explorer` sets ORDAIN_FAILURES to a folder with one for each mutant.
import {execFileSync} from 'node:child_process';
import {mkdtempSync, readdirSync, readFileSync, rmSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import type {Page} from 'playwright-core';
import {afterAll, beforeAll, beforeEach, expect, it} from 'vitest';
import {pack} from '../src/model/address';
import {kProgram, kRoot, Reader} from './browser';
import {sweep, watch} from './sweep';

const kSample = [
  'mp.exec_with_hole', 'pc.acceptor_not_forced', 'mr.am_reruns', 'rf.dup_votes', 'dy.context_ignored',
];

const reprosIn = (folder: string) => readdirSync(folder).filter(file => file.endsWith('.json'))
  .map(file => ({file, repro: readFileSync(join(folder, file), 'utf8')}));

function findSample() {
  const folder = mkdtempSync(join(tmpdir(), 'ordain-'));
  try {
    execFileSync(join(kRoot, 'tests/acceptance/fresh_failures.py'),
      [kProgram, folder, '--only', kSample.join('|'), '--runs', '40', '--replays', '100']);
    return reprosIn(folder);
  } finally {
    rmSync(folder, {recursive: true});
  }
}
const failures = process.env.ORDAIN_FAILURES ? reprosIn(process.env.ORDAIN_FAILURES) : findSample();

let reader: Reader, page: Page, opened = 0;
beforeAll(async () => void (reader = await Reader.start()));
// Runs share a page until one fails, because starting the core costs more than a sweep.
beforeEach(async ({onTestFailed}) => {
  onTestFailed(() => page.context().close());
  if (page && !page.isClosed()) return;
  page = await reader.open('');
  await page.evaluate(watch);
});
afterAll(() => reader.close());

// The new name shows when the run is open. JSON.parse would round the 64-bit overrides.
async function open(repro: string) {
  const name = String(++opened), text = await pack(repro.replace(/"name": "[^"]*"/, `"name": "${name}"`));
  await page.evaluate(hash => {
    history.replaceState(null, '', hash);
    dispatchEvent(new HashChangeEvent('hashchange'));
  }, `#/run?text=${text}`);
  await page.locator('h1', {hasText: new RegExp(`: ${name}$|Cannot open`)}).waitFor();
}

it.each(failures)('shows every view of $file', async ({file, repro}) => {
  await open(repro);
  const flaws = await page.evaluate(sweep);
  if (process.env.ORDAIN_SCREENSHOTS) await page.screenshot({path: join(process.env.ORDAIN_SCREENSHOTS, `${file}.png`)});
  flaws.push(...reader.complaints.splice(0));
  expect(flaws.length, flaws.join('\n')).toBe(0);
});

it('notices a flaw in text, in an attribute and on a canvas', async () => {
  const flaws = await page.evaluate(async () => {
    document.createElement('canvas').getContext('2d')!.lineTo(0, NaN);
    document.body.insertAdjacentHTML('beforeend', '<p title="undefined">-Infinity ms</p>');
    await Promise.resolve();
    return [...window.watched.flaws];
  });
  expect(flaws).toEqual(['canvas lineTo: NaN', 'p title: undefined', 'p: -Infinity ms']);
});
