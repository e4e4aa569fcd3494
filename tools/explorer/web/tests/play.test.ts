// The playgrounds, played by clicking. With reduced motion their clocks start paused.
import {execFileSync, spawnSync} from 'node:child_process';
import {cpSync, mkdtempSync, readFileSync, rmSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import {pathToFileURL} from 'node:url';
import type {Page} from 'playwright-core';
import {afterAll, afterEach, beforeAll, expect, it} from 'vitest';
import {kSystems} from '../src/model/play/systems';
import {barriers, copied, downloaded, kProgram, kRoot, openDetails, picture, Reader, settled, showPicture} from './browser';

const folder = mkdtempSync(join(tmpdir(), 'ordain-')), soon = {timeout: 60_000};
let reader: Reader, page: Page;
beforeAll(async () => void (page = await (reader = await Reader.start()).open('#/', {viewport: {width: 1280, height: 720}})));
afterAll(async () => {
  rmSync(folder, {recursive: true});
  await reader.close();
});
afterEach(() => expect(reader.complaints.splice(0)).toEqual([]));

const kClient = /^c1, /;
const button = (name: string | RegExp) => page.getByRole('button', {name, exact: true}).first();
const region = (name: string) => page.getByRole('region', {name, exact: true});
const clock = async () => parseFloat((await page.locator('.clock').textContent())!);
async function entries(count: number) {
  await openDetails(page);
  await expect.poll(() => region('Your story').getByRole('listitem').count(), soon).toBe(count);
}
async function press(...names: (string | RegExp)[]) {
  for (const name of names) await button(name).click();
  await page.getByRole('dialog', {name: 'Actions'}).waitFor({state: 'detached'});
  await settled(page);
}
async function play(title: string) {
  await page.getByRole('link', {name: 'Ordain'}).click();
  await page.getByRole('link', {name: new RegExp(`^(Play )?${title}$`)}).first().click();
  await openDetails(page);
}
async function skip(seconds: number) {
  const until = (await clock()) + seconds;
  for (let i = 0; i < seconds; ++i) await page.keyboard.press('s');
  await expect.poll(clock, soon).toBeCloseTo(until, 2);
}
// Downloads the story, and checks the page's digest against the native program's.
async function download(): Promise<{digest: string; events: object[]}> {
  await openDetails(page);
  const saved = await downloaded(page, () => press('Download')), file = join(folder, 'story.json');
  await saved.saveAs(file);
  const {digest} = JSON.parse(spawnSync(kProgram, ['run', file, '--format', 'json'], {cwd: folder, encoding: 'utf8'}).stdout);
  expect(await page.locator('output').textContent()).toBe(digest);
  return {digest, events: JSON.parse(readFileSync(file, 'utf8')).events};
}

const kPlaygrounds = [...kSystems.map(({title}) => title), 'Multi-Paxos'];
it.each(kPlaygrounds)('plays %s: a request, a fault and the link, without barriers', async title => {
  await play(title);
  await press(kClient, 'Send');
  await entries(1);
  await skip(2);
  await region('Events').getByText(/→ /).first().waitFor();
  await press(/^n2, /, 'Crash');
  await skip(1);
  const played = await download(), link = await copied(page, 'Copy link');
  await play(title);
  await page.goto(link);
  await button(/^n2, .*Crashed/).waitFor();
  expect(await download()).toEqual(played);
  expect(await barriers(page)).toEqual([]);
  await page.setViewportSize({width: 1280, height: 720});
});

it('edits the message of a Byzantine server by keyboard, and keeps the lie in the story', async () => {
  await play('PBFT');
  await press(/^n1, /, 'Make Byzantine');
  await button(/^n1, .*Byzantine/).click();
  await page.getByRole('form', {name: 'Put'}).getByRole('button', {name: 'Send'}).click();
  await entries(2);
  await press('Step');
  await button(/^n1, /).press('Enter');
  await button(/^PrePrepare to n4 \(number 1: x = \w+\)$/).press('Enter');
  const field = (name: string) => page.getByRole('textbox', {name, exact: true});
  await field('view').fill('soon');
  await page.keyboard.press('Enter');
  await page.getByText(/view is a whole number/i).first().waitFor();
  await field('view').fill('0');
  await field('request.command.value').fill('teal');
  await page.getByText('n1 cannot sign for c1').waitFor();
  expect(await barriers(page)).toEqual([]);
  await page.setViewportSize({width: 1280, height: 720});
  await field('view').press('Enter');
  await region('Events').getByText(/value=teal \(truth: \w+\); the signature on request is invalid/).waitFor();
  const lie = button(/^PrePrepare from n1 to n4.*, lie$/), played = await download(), link = await copied(page, 'Copy link');
  await lie.waitFor();
  await press('Undo');
  await lie.waitFor({state: 'detached'});
  await play('PBFT');
  await page.goto(link);
  await lie.waitFor();
  expect(await download()).toEqual(played);
});

it('opens the playgrounds that have no file, without barriers', async () => {
  await page.getByRole('link', {name: 'Ordain'}).click();
  const links = page.getByRole('navigation', {name: 'Playgrounds'}).getByRole('link');
  await links.first().waitFor();
  for (const title of process.env.ORDAIN_THOROUGH ? await links.allTextContents() : ['Ping']) {
    await play(title);
    await skip(1);
    await download();
    expect(await barriers(page), title).toEqual([]);
  }
});

it('blocks two-phase commit as the manual says, and starts again with fewer servers', async () => {
  await play('Two-phase commit');
  await press(/^n3, /, 'Send');
  for (let step = 0; step < 10 && !(await button(/^VoteCast from n2/).count()); ++step) await press('Step');
  await press('Step');
  expect(await button(/^VoteCast/).count()).toBe(0); // both arrive in one instant
  await press('Step back');
  await button(/^VoteCast from n2/).waitFor();
  await press(/^n3, /, 'Crash');
  await skip(1);
  await page.locator('.sentence').getByText(/have been blocked for/).waitFor();
  await play('Raft');
  await press(/^n5, /, 'Crash');
  await press(/^Settings/, /^3/, 'Close');
  await button(/^n5, /).waitFor({state: 'detached'});
});

it('counts the words of the user’s text', async () => {
  await play('MapReduce');
  await button(kClient).click();
  await page.getByLabel('Text').fill('tea for two\nand tea for me');
  await press('Close', kClient, 'Send');
  await skip(2);
  await page.getByRole('list', {name: 'Clients'}).getByText(/tea\W+2/).waitFor();
  await download();
});

it('says when nothing is pending, and marks an entry that an edit has left without its message', async () => {
  await play('Paxos');
  await press('Next event');
  await page.getByRole('status').getByText(/^Nothing new happens/).waitFor();
  expect(await clock()).toBe(0.001);
  await press(kClient, 'Send', 'Next event');
  await button(/^Prepare from/).press('Enter');
  await press('Drop');
  await skip(1);
  expect(await page.getByText('Did not act').count()).toBe(0);
  await press(/^Remove: Propose/);
  await page.getByText('Did not act').waitFor();
});

it('runs the clock with the space bar after a click, and reaches servers and links with few keys', async () => {
  await play('Raft');
  await press('Step');
  await page.keyboard.press(' ');
  await press('Pause the clock');
  await page.keyboard.press('5');
  await button('Link to n2').press(' ');
  await page.getByRole('heading', {name: 'Link between n2 and n5'}).waitFor();
});

it('is the same picture at 1920x1080 as at 1280x720, and takes clicks at the same places', async () => {
  await play('Raft');
  await skip(1);
  const seen = [];
  for (const factor of [1.5, 1]) {
    await page.setViewportSize({width: 1280 * factor, height: 720 * factor});
    await expect.poll(async () => (await button('Step').boundingBox())!.height, soon).toBe(36 * factor);
    await page.keyboard.press('End');
    await expect.poll(clock, soon).toBe(1.001);
    await page.mouse.click(700 * factor, 695 * factor); // on the slider
    await expect.poll(clock, soon).toBeLessThan(1);
    seen.push({time: await clock(), x: (await picture(page, 'Logs').boundingBox())!.x / factor});
    expect(await page.evaluate(() => document.documentElement.scrollHeight <= innerHeight)).toBe(true);
  }
  expect(seen[0].time).toBeCloseTo(seen[1].time, 1);
  expect(seen[0].x).toBeCloseTo(seen[1].x, 0);
});

it('opens a link of engine 0.11 with its story and at its time', async () => {
  const saved = (name: string) => readFileSync(join(kRoot, 'tests/released/0.11', name), 'utf8').trim();
  const {events, duration} = JSON.parse(saved('stories/playground.json'));
  await page.goto(new URL(saved('playground_link.txt'), page.url()).href);
  await entries(events.length + 1);
  await page.getByRole('button', {name: 'Remove: Rules of engine 0.11'}).waitFor();
  await expect.poll(clock, soon).toBeCloseTo(parseFloat(duration), 2);
  expect((await download()).events).toEqual(events);
});

it('chooses nothing in a minute with two of three Paxos servers down, and chooses once one is back', async () => {
  await play('Paxos');
  for (const server of [/^n2, /, /^n3, /]) await press(server, 'Crash');
  await button(/^n1, /).click();
  await page.getByLabel('Value', {exact: true}).fill('tea');
  await press('Send');
  await skip(60);
  const chosen = page.getByRole('main').getByText(/tea is chosen/i);
  expect(await page.getByRole('button', {name: /Crashed/}).count()).toBe(2);
  expect(await chosen.count()).toBe(0);
  await press(/^n2, /, 'Restart');
  await skip(2);
  await chosen.first().waitFor();
  await region('Events').getByText(/learns that tea is chosen/).first().waitFor();
});

it('shows keys and values as typed, and counts no key as moved that was written after the join', async () => {
  await play('Consistent hashing');
  for (const [request, key] of [['Put…', 'y'], ['Join…'], ['Put…', 'x'], ['Put…', 'agent']]) {
    await button(kClient).click();
    await button(request).click();
    if (key) {
      await page.getByLabel('Key', {exact: true}).fill(key);
      await page.getByLabel('Value', {exact: true}).fill('007');
    }
    await press('Send');
    await region('Cluster').getByText(key ? 'put request' : 'membership change', {exact: true}).waitFor();
    await skip(1);
  }
  await button('c4, operator').waitFor();
  await region('Events').getByText(/sends agent to replicas on/).waitFor();
  await page.getByRole('img', {name: '0 of 1 key moved after n4 joined'}).waitFor();
  expect(await (await showPicture(page, 'Loads')).textContent()).toContain('agent=007');
});

it('stops at the start of the map tasks, and marks the backup of a slow one', async () => {
  await play('MapReduce');
  await press(kClient, 'Send', 'Next event');
  await region('Events').getByText(/starts map task \d on n2/).waitFor();
  await press(/^n2, /, 'Slow down');
  await skip(2);
  await page.getByRole('main').getByText('backup for n2').first().waitFor();
});

it('acts on a timer, messages and a link by keyboard, and replays the story after a rewind', async () => {
  await play('Raft');
  for (const [target, action] of [
    [/^n1, /, 'Fire election timer'], ['RequestVote from n1 to n2', 'Drop'], ['RequestVote from n1 to n3', 'Hold'],
    ['Link between n1 and n4', 'Cut n4 → n1'],
  ]) {
    await button(target).press('Enter');
    await button(action).press('Enter');
    await button(action).waitFor({state: 'detached'});
  }
  await button('Link between n1 and n4, cut from n4 to n1').waitFor();
  await skip(1);
  expect(await region('Events').textContent()).not.toContain('n1 is elected leader of term 1');
  expect(await region('Events').textContent()).toMatch(/n4 and n5 vote for n1 in term 1/);
  expect(await region('Your story').textContent()).toMatch(/Drop .*RequestVote from n1 to n2/);
  await press('RequestVote from n1 to n3, held', 'Release');
  const whole = await download();
  await page.keyboard.press('Home');
  await page.getByText('Run the clock to replay the rest.').waitFor();
  await skip(1);
  await page.getByText('Run the clock to replay the rest.').waitFor({state: 'detached'});
  expect(await download()).toEqual(whole);
});

it('refuses a bad edit, and runs an edited story again with a bug until a property is violated', async () => {
  await play('Raft');
  await press('Edit…');
  await page.getByLabel('Entries').fill('{"at": "5ms", "crash": "n9"}');
  await press('Apply');
  await page.getByRole('alert').getByText(/n9/).waitFor();
  await page.getByLabel('Entries').fill(['n1', 'n2'].map(node => JSON.stringify({at: '5ms', fire: 'election', node})).join());
  await press('Apply');
  await entries(2);
  await skip(1);
  await press(/^Settings/);
  await page.getByRole('checkbox', {name: /votes for every candidate/}).check();
  await press('Close');
  await page.getByText('Violated: Election safety').waitFor();
  await download();
  expect(await barriers(page)).toEqual([]);
});

it('lists only the properties that it checks', async () => {
  await play('Three-phase commit');
  await page.getByText('No checked property is violated').click();
  await page.getByText('Agreement (AC1)').waitFor();
  expect(await page.getByText('Non blocking').count()).toBe(0);
});

it('runs by itself in a static export, and takes taps on a phone', async () => {
  cpSync(join(kRoot, 'scenarios/playgrounds'), join(folder, 'mine/playgrounds'), {recursive: true});
  execFileSync(kProgram, ['serve', join(folder, 'mine'), '--write', join(folder, 'course.html')]);
  const phone = await reader.open('#/', {
    url: pathToFileURL(join(folder, 'course.html')).href, offline: true, hasTouch: true, reducedMotion: 'no-preference',
    viewport: {width: 390, height: 844},
  });
  await phone.getByRole('link', {name: 'Play Raft'}).tap();
  await phone.getByRole('button', {name: /^n\d, .*Leader/}).tap();
  const menu = (await phone.getByRole('dialog', {name: 'Actions'}).boundingBox())!;
  expect(menu.y + menu.height).toBeLessThanOrEqual((await phone.getByRole('group', {name: 'Clock'}).boundingBox())!.y + 1);
  await phone.getByRole('button', {name: 'Crash'}).tap();
  await phone.getByRole('button', {name: /^n\d, .*Crashed/}).waitFor();
  expect(await phone.evaluate(() => document.documentElement.scrollWidth)).toBe(390);
  await phone.close();
});
