// A reader at work on a run: whatever is done on the page, its command does again, to the digest.
import {mkdtempSync, rmSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import {pathToFileURL} from 'node:url';
import type {Page} from 'playwright-core';
import {afterAll, afterEach, beforeAll, expect, it} from 'vitest';
import {barriers, copied, digests, downloaded, openDetails, openSettings, Reader, settled, toldRun} from './browser';

let reader: Reader;
beforeAll(async () => void (reader = await Reader.start()));
afterAll(() => reader.close());
afterEach(() => expect(reader.complaints.splice(0)).toEqual([]));

const kCrash = '#/run?scenario=raft/leader_crash.json', kLost = '#/run?scenario=mutants/raft/figure_8.json';
const sentence = (page: Page) => page.locator('.say').textContent();
const clock = (page: Page) => page.locator('.clock').textContent();
const press = (page: Page, name: string) => page.getByRole('button', {name, exact: true}).click();

// To the first election: five servers, one of which asks the others for their votes.
async function electing(): Promise<Page> {
  const page = await reader.open(kCrash);
  await openDetails(page);
  await page.keyboard.press('l');
  await page.locator('.say').getByText('becomes a candidate in term 1').waitFor();
  return page;
}

it('shows a run, steps, and steps back to the same place', async () => {
  const page = await electing(), before = await clock(page), place = await page.locator('.page').textContent();
  await page.keyboard.press('l');
  await page.locator('.say').getByText('is elected leader of term 1').waitFor();
  expect(await clock(page)).not.toBe(before);
  await page.keyboard.press('j');
  await page.locator('.say').getByText('becomes a candidate in term 1').waitFor();
  expect(await page.locator('.page').textContent()).toBe(place);
});

it('drops, doubles and delays a message, crashes, pauses, and fires a timer as the command line does', async () => {
  const page = await electing(), seen = new Set<string>();
  const same = async () => {
    const {page: here, command} = await digests(page);
    expect(here).toBe(command);
    expect(seen).not.toContain(here);
    seen.add(here);
  };
  for (const [key, action] of [['m', 'Duplicate'], ['m', 'Delay'], ['m', 'Drop'], ['n', 'Fire election timer'], ['n', 'Pause'], ['n', 'Crash']]) {
    await page.keyboard.press(key);
    await press(page, action);
    await page.locator('.entries li', {hasNotText: 'No automatic healing'}).nth(seen.size).waitFor();
    await same();
    await page.keyboard.press('Escape');
  }
});

it('lets the reader choose what happens next', async () => {
  const page = await electing(), whole = (await digests(page)).page;
  await page.keyboard.press('Escape');
  await page.getByRole('tab', {name: 'This step'}).click();
  await page.getByText('Choose the next event').click();
  const last = page.getByRole('button', {name: /^Next: .* receives /}).last(), what = (await last.getAttribute('aria-label'))!;
  await last.click();
  await page.locator('.entries li').waitFor();
  const {page: here, command} = await digests(page);
  expect(here).toBe(command);
  expect(here).not.toBe(whole);
  const [, hears, from] = /^Next: (\S+) receives .* from (\S+)$/.exec(what)!;
  expect(await page.locator('.step .now').textContent()).toMatch(new RegExp(`^${hears} .*${from}`));
});

it('cuts the cluster along a stroke, and heals when the change is taken back', async () => {
  const page = await electing(), whole = (await digests(page)).page;
  const {x, y, width, height} = (await page.locator('.cluster svg').boundingBox())!;
  await page.mouse.move(x + width - 8, y + height * 0.62); // the clients are at the left
  await page.mouse.down();
  await page.mouse.move(x + 8, y + height * 0.62, {steps: 4});
  await page.mouse.up();
  await page.locator('.entries').getByText(/^Partition/).waitFor();
  const {page: here, command} = await digests(page);
  expect(here).toBe(command);
  expect(here).not.toBe(whole);
  await page.getByRole('button', {name: /^Remove: Partition/}).click();
  await page.locator('.entries li').first().waitFor({state: 'detached'});
  expect((await digests(page)).page).toBe(whole);
});

it('opens a failing run at its violation, and passes with the bug taken out', async () => {
  const page = await reader.open(kLost);
  expect(await page.locator('.when').textContent()).toBe('Violated: Leader completeness');
  expect(await sentence(page)).toMatch(/^Entry\s2 was committed, but n5 became leader of term\s4/);
  await press(page, 'Rerun without mutants');
  await page.getByText('Violated: Leader completeness').waitFor({state: 'detached'});
  const {page: here, command} = await digests(page);
  expect(here).toBe(command);
});

it('plays on beyond a story’s end, and keeps that in the link and the command', async () => {
  const page = await reader.open('#/play?scenario=raft/stale_leader.json'), end = parseFloat((await clock(page))!);
  await page.getByRole('button', {name: /^c1, /}).click();
  await press(page, 'Put…');
  await page.getByLabel('Value', {exact: true}).fill('tea');
  await press(page, 'Send');
  await settled(page);
  await press(page, '+1 s');
  await page.getByRole('list', {name: 'Clients'}).getByText(/tea\s*→ ok/).waitFor();
  const {page: here, command} = await digests(page), time = await clock(page);
  expect(here).toBe(command);
  expect(parseFloat(time!)).toBeGreaterThan(end);
  const other = await reader.open(new URL(await copied(page, 'Copy link')).hash);
  expect([(await digests(other)).page, await clock(other)]).toEqual([here, time]);
});

it('does not call a node that the liveness phase stops crashed', async () => {
  const page = await reader.open(kCrash);
  await page.keyboard.press('End');
  await page.getByText('Stopped', {exact: true}).first().waitFor();
  expect(await page.getByText('Crashed', {exact: true}).count()).toBe(0);
});

it('plants a bug and finds a seed that shows it', async () => {
  const page = await reader.open('#/run?scenario=raft/swarm.json');
  await openDetails(page);
  await openSettings(page);
  await page.getByRole('checkbox', {name: /a server votes for every candidate in a term/i}).check();
  await page.getByText(/^Mutant:/).waitFor();
  const seed = page.getByLabel('seed').first(), before = await seed.inputValue();
  await press(page, 'Find a failing seed');
  await page.getByRole('dialog').waitFor({state: 'detached'});
  await page.locator('.when .bad').waitFor();
  await openSettings(page);
  expect(await seed.inputValue()).not.toBe(before);
  await press(page, 'Close');
  const {page: here, command} = await digests(page);
  expect(here).toBe(command);
});

it('leads whoever gets the link to the same place', async () => {
  const page = await electing(), link = new URL(await copied(page, 'Copy link'));
  const other = await reader.open(link.hash);
  expect(await sentence(other)).toBe(await sentence(page));
  expect(await clock(other)).toBe(await clock(page));
  await page.waitForURL(link.href); // the address follows
});

it('opens from disk as one file', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'ordain-')), file = join(folder, 'run.html');
  const {digest} = toldRun(['mutants/raft/figure_8.json', '--trace', file]);
  const page = await reader.open('', {url: pathToFileURL(file).href});
  await page.getByText('Violated: Leader completeness').waitFor();
  expect((await digests(page)).page).toBe(digest);
  rmSync(folder, {recursive: true});
});

it.each([[[]], [['--set', '/seed=3']]])('copies a link from one file that opens in the explorer, after %j', async options => {
  const folder = mkdtempSync(join(tmpdir(), 'ordain-')), file = join(folder, 'run.html');
  const {digest} = toldRun(['raft/leader_crash.json', ...options, '--trace', file]);
  const page = await reader.open('', {url: pathToFileURL(file).href}), {hash} = new URL(await copied(page, 'Copy link'));
  expect(new URLSearchParams(hash.split('?')[1]).has('scenario')).toBe(false);
  expect((await digests(await reader.open(hash))).page).toBe(digest);
  rmSync(folder, {recursive: true});
});

it('saves what is looked at as one file', async () => {
  const page = await electing(), said = await sentence(page);
  const saved = await downloaded(page, () => press(page, 'Save as HTML'));
  const folder = mkdtempSync(join(tmpdir(), 'ordain-')), file = join(folder, 'run.html');
  await saved.saveAs(file);
  const other = await reader.open('', {url: pathToFileURL(file).href});
  expect(await sentence(other)).toBe(said);
  rmSync(folder, {recursive: true});
});

it('keeps nobody out', async () => {
  const page = await reader.open(kLost);
  expect(await barriers(page)).toEqual([]);
  await openDetails(page);
  expect(await barriers(page)).toEqual([]);
  await openSettings(page);
  expect(await barriers(page)).toEqual([]);
});

it('says of a lost partition what it is made again from, by pointer and by key', async () => {
  const page = await reader.open('#/run?scenario=rdd/crash.json'), lost = page.getByRole('button', {name: /^Stage 0, partition 4: lost on n3/});
  await page.keyboard.press('l');
  await lost.click();
  const said = page.getByText('Partition 4 of stage 0 was lost with n3. It can be recomputed from its input block.');
  await said.waitFor();
  await lost.press('Enter');
  await said.waitFor({state: 'detached'});
  expect(await barriers(page)).toEqual([]);
});
