// The index of a campaign and the page of its failure, which open from disk without the explorer.
import {spawnSync} from 'node:child_process';
import {mkdtempSync, rmSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import {pathToFileURL} from 'node:url';
import {afterAll, expect, it} from 'vitest';
import {barriers, kProgram, Reader} from './browser';

const folder = mkdtempSync(join(tmpdir(), 'ordain-'));
let reader: Reader | undefined;
afterAll(async () => {
  rmSync(folder, {recursive: true});
  await reader?.close();
});

it('leads from the index to a failure, which works by keyboard and on a phone', async () => {
  spawnSync(kProgram, ['fuzz', 'raft', '--mutant', 'no_uptodate', '--until-failure', '--jobs', '1', '--out', folder]);
  reader = await Reader.start();
  const page = await reader.open('', {url: pathToFileURL(join(folder, 'index.html')).href, offline: true});
  await page.locator('.failure a').first().press('Enter');
  for (const name of ['Every event', 'To scale', 'Key moments']) {
    await page.getByRole('button', {name}).press('Enter');
    const drawing = await page.locator('.chart').innerHTML();
    expect(drawing).toContain('leader');
    expect(drawing).not.toMatch(/NaN|Infinity|undefined/);
  }
  const current = () => page.locator('#log [aria-current]').allTextContents(), atFailure = await current();
  await page.locator('#witnesses').press('Home');
  expect(await current()).not.toEqual(atFailure);
  await page.keyboard.type('/is elected');
  const found = await page.locator('#log li:visible').allTextContents();
  expect(new Set(found.map(line => line.includes('elected')))).toEqual(new Set([true]));
  expect(await barriers(page)).toEqual([]);
  await page.setViewportSize({width: 390, height: 844});
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(390);
  expect(reader.complaints).toEqual([]);
});
