// A link names its engine, and keeps its run in later ones.
import {readFileSync} from 'node:fs';
import {join} from 'node:path';
import type {Page} from 'playwright-core';
import {afterAll, afterEach, beforeAll, expect, it} from 'vitest';
import {kEngine, pack, readAddress} from '../src/model/address';
import {copied, digests, downloaded, kRoot, openDetails, Reader, toldRun} from './browser';

let reader: Reader, page: Page;
beforeAll(async () => void (page = await (reader = await Reader.start()).open('#/')));
afterAll(() => reader.close());
afterEach(() => expect(reader.complaints.splice(0)).toEqual([]));

const kReplaced = 'raft/membership_single.json';
const released = (folder: string, name: string) => readFileSync(join(kRoot, 'tests/released', folder, 'playground', name), 'utf8').trim();
const savedLinks = (folder: string) => released(folder, 'links.txt').split('\n').map(line => line.split(' '));
const link = async () => Object.fromEntries(readAddress(new URL(await copied(page, 'Copy link')).hash).about);
const offer = () => page.getByRole('note').getByRole('link');

async function go(hash: string) {
  await page.evaluate(() => void (location.hash = '#/'));
  await page.getByRole('link', {name: 'Play Raft'}).waitFor();
  await page.evaluate(to => void (location.hash = to), hash);
}
async function download() {
  await openDetails(page);
  const file = await downloaded(page, () => page.getByRole('button', {name: 'Download'}).click());
  return JSON.parse(readFileSync(await file.path(), 'utf8'));
}

it('records the program’s engine in links and downloads', async () => {
  expect(toldRun(['ping/happy.json'])).toMatchObject({engine: kEngine});
  await go('#/run?scenario=ping/happy.json');
  expect(await link()).toMatchObject({engine: kEngine});
  for (const fresh of ['system=raft', 'lesson=lessons/paxos.md']) {
    await go(`#/play?${fresh}`);
    expect(await link()).toMatchObject({engine: kEngine});
    expect(await download()).toMatchObject({fault_semantics: kEngine});
  }
});

it.each(savedLinks('0.11/more'))('keeps the playground %s of 0.11', async (file, digest, hash) => {
  const {events, duration} = JSON.parse(released('0.11/more', file));
  await go(hash);
  expect(await download()).toMatchObject({events, duration, fault_semantics: '0.11'});
  await page.locator('output').getByText(digest).waitFor();
});

const kLinksFrom012 = ['0.12', '0.12/more', '0.13', '0.13/more', '0.14', '0.14/more']
  .flatMap(folder => savedLinks(folder).map(line => [folder, ...line]));
it.each(kLinksFrom012)('keeps the link of %s to %s', async (folder, file, digest, hash) => {
  await go(hash);
  const saved = JSON.parse(released(folder, file)), {events, continuation} = await download();
  expect([events, continuation]).toEqual([saved.events, saved.continuation]);
  await page.locator('output').getByText(digest).waitFor();
});

const kLessonLinks = ['0.14', '0.14/more'].flatMap(folder => released(folder, 'lesson_links.txt').split('\n'))
  .map(line => line.split(/ (.*)/, 2));
it.each(kLessonLinks)('keeps the subject of the link %s of 0.14', async (hash, title) => {
  await go(hash);
  await page.locator('section[aria-current=step]').getByRole('heading', {name: title}).waitFor();
});

it('refuses a link or a story of a newer engine', async () => {
  const story = await pack(JSON.stringify({...JSON.parse(released('0.11/more', 'raft.json')), fault_semantics: '0.100', later_key: 1}));
  for (const hash of ['#/run?scenario=ping/happy.json&engine=0.100', '#/lesson?file=lessons/paxos.md&engine=0.100', `#/play?text=${story}`]) {
    await go(hash);
    await page.getByText('newer version of Ordain (engine 0.100)').waitFor();
  }
});

it('adds the rules of the link’s engine only if they change the run', async () => {
  await go('#/run?scenario=raft/leader_crash.json&step=5');
  expect(await link()).not.toHaveProperty('set');
  await go('#/run?scenario=raft/leader_crash.json&step=5&engine=0.4');
  await openDetails(page);
  await page.getByRole('button', {name: 'Remove: Rules of engine 0.4'}).waitFor();
  const {digest} = toldRun(['raft/leader_crash.json', '--set', 'fault_semantics=0.4']);
  expect(await digests(page)).toEqual({page: digest, command: digest});
});

it.each(['step=2000', 'set=/config/admin/0/after%3D1s', 'set=/clients/operations%3D20'])('opens a replaced scenario’s old file for %s', async rest => {
  await go(`#/run?scenario=${kReplaced}&${rest}`);
  expect(await link()).toMatchObject({scenario: `until_0_10/${kReplaced}`, ...Object.fromEntries(new URLSearchParams(rest))});
});

it('opens the longer version for a step beyond both', async () => {
  await go(`#/run?scenario=${kReplaced}&step=4000`);
  expect(await link()).toMatchObject({scenario: `until_0_10/${kReplaced}`});
});

it('offers the old file if a link without an engine fits both', async () => {
  await go(`#/run?scenario=${kReplaced}&step=20&engine=${kEngine}`);
  expect(await link()).toMatchObject({scenario: kReplaced});
  expect(await offer().count()).toBe(0);
  await go(`#/run?scenario=${kReplaced}&step=20`);
  await offer().filter({hasText: 'earlier version'}).click();
  await page.getByText('c3', {exact: true}).first().waitFor(); // the story has two clients
  await expect.poll(() => page.url(), {timeout: 60_000}).toContain(`scenario=until_0_10/${kReplaced}&step=20`);
});
