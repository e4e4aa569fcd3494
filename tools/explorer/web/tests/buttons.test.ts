// Every other button of the run page does what it says.
import {readFileSync} from 'node:fs';
import type {Page} from 'playwright-core';
import {afterAll, afterEach, beforeAll, expect, it} from 'vitest';
import {copied, digests, downloaded, openDetails, openSettings, Reader, showPicture} from './browser';

let reader: Reader;
beforeAll(async () => void (reader = await Reader.start()));
afterAll(() => reader.close());
afterEach(() => expect(reader.complaints.splice(0)).toEqual([]));

const press = (page: Page, name: string) => page.getByRole('button', {name, exact: true}).click();
const soon = {timeout: 60_000};
async function chips(page: Page, count: number) {
  await openDetails(page);
  await expect.poll(() => page.locator('.entries li').count(), soon).toBe(count);
}

it('names what a violation would not have happened without, and runs without it', async () => {
  const page = await reader.open('#/run?scenario=mutants/raft/figure_8.json');
  await press(page, 'Try without single faults');
  await page.getByText('That event may only expose the bug').waitFor();
  await press(page, 'Run without it');
  await page.getByText('Violated: Leader completeness').waitFor({state: 'detached'});
  const {page: here, command} = await digests(page);
  expect(here).toBe(command);
});

it('restarts who has crashed, and heals a cut that was made by a form', async () => {
  const page = await reader.open('#/run?scenario=raft/leader_crash.json');
  await page.keyboard.press('n');
  await press(page, 'Crash');
  await chips(page, 1); // a swarm keeps its healing
  await page.keyboard.press('1');
  await press(page, 'Restart');
  await chips(page, 2);
  await page.keyboard.press('2');
  await press(page, 'Partition\u2026');
  expect(await page.getByRole('checkbox', {name: 'n2'}).isChecked()).toBe(true);
  await page.getByRole('button', {name: 'Partition', exact: true}).click();
  await chips(page, 3);
  await press(page, 'Heal the network');
  await chips(page, 4);
  const {page: here, command} = await digests(page);
  expect(here).toBe(command);
});

it('keeps the reader’s faults until the end, and cuts single links', async () => {
  const page = await reader.open('#/run?scenario=paxos/happy_path.json');
  const select = (name: RegExp) => page.getByRole('button', {name}).press('Enter');
  const faults = [[/^n2, /, 'Crash'], [/^n3, /, 'Crash'], [/^Link between n1 and n2/, 'Cut both ways'], [/^Link between n1 and n3/, 'Cut n3 → n1']] as const;
  for (const [i, [target, action]] of faults.entries()) {
    await select(target);
    await press(page, action);
    await chips(page, i + 2);
  }
  const {page: here, command} = await digests(page);
  expect(here).toBe(command);
  expect(await copied(page, 'Copy command')).toMatch(/^ordain run paxos\/happy_path --/);
  await page.keyboard.press('End');
  await page.getByRole('button', {name: 'Link between n1 and n3, cut from n3 to n1'}).waitFor();
  await expect.poll(() => page.locator('.clock').textContent(), soon).not.toBe('0.000 s');
  expect(await page.getByRole('button', {name: /Crashed/}).count()).toBe(2);
});

it('shows another seed, and the run before beside it', async () => {
  const page = await reader.open('#/run?scenario=raft/leader_crash.json'), seed = page.getByLabel('seed').first();
  await openSettings(page);
  const first = await seed.inputValue();
  await press(page, 'Next seed');
  await expect.poll(() => seed.inputValue(), soon).toBe(String(Number(first) + 1));
  await press(page, 'Close');
  await showPicture(page, 'Compare');
  await page.getByText('the runs diverge at').waitFor();
  await press(page, 'Switch to this run');
  await openSettings(page);
  await expect.poll(() => seed.inputValue(), soon).toBe(first);
});

it('gives the diagram as a picture', async () => {
  const page = await reader.open('#/run?scenario=raft/leader_crash.json');
  await openDetails(page);
  for (const [name, begin] of [['Export SVG', '<svg'], ['Export PNG', '\u0089PNG']]) {
    const saved = await downloaded(page, () => press(page, name));
    expect(readFileSync(await saved.path(), 'latin1').slice(0, 4)).toBe(begin);
  }
});

it('plays, and shows no step while it does', async () => {
  const page = await reader.open('#/run?scenario=raft/leader_crash.json&tab=step'), clock = page.locator('.clock');
  await page.keyboard.press('k');
  await page.getByText('Pause to see each step and its cause.').waitFor();
  await expect.poll(() => clock.textContent(), soon).not.toBe('0.000 s');
  await page.keyboard.press('k');
  await page.locator('.step .now').waitFor();
});

it('shows the licences of the bundled libraries', async () => {
  const page = await reader.open('#/run?scenario=raft/leader_crash.json');
  await openDetails(page);
  await press(page, 'Licences');
  const text = await page.getByRole('dialog').textContent();
  for (const name of ['svelte', '@codemirror/view', 'xxHash', 'wasi-libc']) expect(text).toContain(name);
  expect(text).not.toContain('vitest');
});
