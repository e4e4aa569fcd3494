// `ordain serve` over a folder: what the page saves there, and the long work that it has done.
import {type ChildProcess, spawn, spawnSync} from 'node:child_process';
import {once} from 'node:events';
import {copyFileSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {basename, join} from 'node:path';
import type {Page} from 'playwright-core';
import {afterAll, afterEach, beforeAll, expect, it} from 'vitest';
import {copied, downloaded, kProgram, kRoot, openSettings, Reader, showPicture} from './browser';

const home = mkdtempSync(join(tmpdir(), 'ordain-')), folder = join(home, 'my course');
const servers: ChildProcess[] = [];
let reader: Reader, url = '', printed = '';

// Returns what the server prints.
async function serve(...words: string[]): Promise<string> {
  const server = spawn(kProgram, ['serve', ...words, '--port', '0'], {cwd: home, stdio: ['ignore', 'pipe', 'inherit']});
  servers.push(server);
  for await (const said of server.stdout!) return String(said);
  throw new Error('the server has printed no address');
}
const urlIn = (text: string) => /http:\S+/.exec(text)![0];
beforeAll(async () => {
  mkdirSync(join(folder, 'lessons'), {recursive: true});
  writeFileSync(join(folder, 'lessons/README.md'), 'No lessons yet.');
  for (const file of ['raft/swarm.json', 'ping/happy.json', 'mutants/raft/dup_votes.json'])
    copyFileSync(join(kRoot, 'scenarios', file), join(folder, basename(file)));
  mkdirSync(join(folder, 'raft'));
  copyFileSync(join(kRoot, 'scenarios/raft/leader_crash.json'), join(folder, 'raft/leader_crash.json'));
  url = urlIn((printed = await serve(folder)));
  reader = await Reader.start();
});
afterAll(async () => {
  for (const server of servers) server.kill();
  await reader.close();
  rmSync(home, {recursive: true});
});
afterEach(() => expect(reader.complaints.splice(0)).toEqual([]));

it('saves a scenario beside the others, and runs it', async () => {
  const page = await reader.open('#/edit?scenario=swarm.json', {url});
  await page.locator('.cm-content').getByText('"swarm"').first().waitFor();
  await page.getByLabel('File').fill('mine.json');
  await page.getByRole('button', {name: 'Save', exact: true}).click();
  await page.getByText('Saved mine.json.').waitFor();
  expect(readFileSync(join(folder, 'mine.json'), 'utf8')).toBe(readFileSync(join(folder, 'swarm.json'), 'utf8'));
  await page.getByRole('button', {name: 'Run', exact: true}).click();
  await page.waitForURL(/scenario=mine\.json/);
  await page.locator('.say').waitFor();
  expect(await copied(page, 'Copy command')).toMatch(/^ordain run 'my course\/mine\.json' /);
});

const ping = (name: string, nodes = 3) => `{\n"protocol": "ping",\n"name": "${name}",\n"nodes": ${nodes}\n}`;
const press = (page: Page, name: string) => page.getByRole('button', {name, exact: true}).click();
async function type(page: Page, text: string) {
  await page.locator('.cm-content').press('ControlOrMeta+a');
  await page.keyboard.insertText(text);
}

it('remembers its file over a run and a reload, and shows another change before it overwrites that', async () => {
  const file = join(folder, 'story.json');
  writeFileSync(file, ping('first'));
  const page = await reader.open('#/edit?scenario=story.json', {url});
  await type(page, ping('second'));
  await press(page, 'Run');
  await openSettings(page);
  await page.getByRole('link', {name: 'Edit', exact: true}).click();
  await page.reload();
  await page.locator('.cm-content').getByText('second').waitFor();
  await press(page, 'Save');
  await page.getByRole('status').getByText('Saved story.json.').waitFor();
  expect(readFileSync(file, 'utf8')).toBe(ping('second'));

  await type(page, ping('third'));
  writeFileSync(file, ping('second', 5));
  for (const reloads of [true, false]) {
    await press(page, 'Save');
    await page.getByRole('deletion').getByText('"nodes": 5').waitFor();
    expect(readFileSync(file, 'utf8')).toBe(ping('second', 5));
    if (!reloads) break;
    await press(page, 'Keep editing');
    await page.getByRole('alert').getByText(/^Not saved: /).waitFor();
    await page.reload();
    await page.locator('.cm-content').getByText('third').waitFor();
  }
  await press(page, 'Overwrite the file');
  await page.getByRole('status').getByText('Saved story.json.').waitFor();
  expect(readFileSync(file, 'utf8')).toBe(ping('third'));
  expect(reader.complaints.splice(0)).toEqual(Array(2).fill(expect.stringContaining('412')));
});

it('saves an edit of a bundled scenario in the working directory, and offers a download without the server', async () => {
  const page = await reader.open('#/edit?scenario=ping/happy.json', {url: urlIn(await serve())});
  await type(page, ping('mine'));
  expect(await page.getByLabel('File').inputValue()).toBe('happy.json');
  await press(page, 'Save');
  await page.getByRole('status').getByText(/^Saved happy\.json/).waitFor();
  expect(readFileSync(join(home, 'happy.json'), 'utf8')).toBe(ping('mine'));
  await page.reload();
  await page.locator('.cm-content').getByText('mine').waitFor();

  const server = servers.pop()!;
  await Promise.all([once(server, 'exit'), server.kill()]);
  await type(page, ping('later'));
  await press(page, 'Save');
  await page.getByRole('alert').getByText(/^Not saved: /).waitFor();
  const download = await downloaded(page, () => press(page, 'Download'));
  expect(readFileSync(await download.path(), 'utf8')).toBe(ping('later'));
  expect(reader.complaints.splice(0)).toEqual([expect.stringContaining('ERR_CONNECTION_REFUSED')]);
});

it('makes a reader behind a proxy the owner once the token is opened', async () => {
  const page = await reader.open('#/edit?scenario=swarm.json', {url});
  await page.setExtraHTTPHeaders({'X-Forwarded-For': '192.0.2.1'});
  const isOwner = () => page.evaluate(async () => (await fetch('scenarios/index.json', {cache: 'no-store'})).headers.has('Ordain-Serves'));
  expect(await isOwner()).toBe(false);
  await page.goto(`${/http:\S+token=\w+/.exec(printed)![0]}#/edit?scenario=happy.json`);
  expect(await isOwner()).toBe(true);
  expect(page.url()).toContain(`${url}#/edit?scenario=happy.json`);
});

it('has a campaign run by the program, and opens what it finds', async () => {
  const page = await reader.open(`#/run?scenario=swarm.json&set=${encodeURIComponent('/mutants=["rf.dup_votes"]')}`, {url});
  await openSettings(page);
  await page.getByRole('spinbutton').fill('200');
  await page.getByRole('button', {name: 'Fuzz', exact: true}).click();
  await page.locator('.when .bad').getByText(/Violated: (Election safety|Leader completeness)/).waitFor();
});

it('lists what a campaign in a terminal found, and opens it at the violation', async () => {
  spawnSync(kProgram, ['fuzz', join(folder, 'dup_votes.json'), '--until-failure', '--no-shrink'], {cwd: home});
  const page = await reader.open('#/', {url});
  await page.getByRole('link', {name: /^Violated: Election safety dup votes/}).click();
  await page.waitForURL(/scenario=findings:/);
  await page.locator('.when .bad').getByText('Violated: Election safety').waitFor();
  expect(await copied(page, 'Copy command')).toMatch(/^ordain run ordain-failures\/dup_votes-/);
});

it('has every schedule tried', async () => {
  const page = await reader.open(`#/run?scenario=happy.json&set=${encodeURIComponent('/nodes=2')}`, {url});
  await openSettings(page);
  await page.getByRole('button', {name: 'Explore all schedules'}).click();
  await page.getByRole('status').getByText(/^No violation in [\d,]+ states\.$/).waitFor();
});

it('has a failure shortened, and opens the shortest run', async () => {
  const page = await reader.open('#/run?scenario=dup_votes.json', {url});
  const events = async () => {
    await showPicture(page, 'Full trace');
    const said = await page.getByText(/^[1-9][\d,]* events$/).textContent();
    return Number(said!.replace(/\D/g, ''));
  };
  const before = await events();
  await openSettings(page);
  await page.getByRole('button', {name: 'Shrink this failure'}).click();
  await page.waitForURL(/text=/);
  await page.locator('.when .bad').getByText(/^\s*Violated: /).waitFor();
  await expect.poll(events, {timeout: 60_000}).toBeLessThan(before / 10); // the long run is shown until the short one is there
});

it.each(['0.7', '0.8'])('opens the links of engine %s at their steps', async (engine) => {
  const links = readFileSync(join(kRoot, `tests/released/${engine}/links.txt`), 'utf8').trim().split('\n');
  const fields = (link: string) => Object.fromEntries(new URLSearchParams(link.split('#/run?')[1]));
  expect(links).toHaveLength(2);
  for (const link of links) {
    const page = await reader.open(link, {url});
    await page.locator('.say').waitFor();
    // The button writes the link from the open run, not from the address bar.
    await expect.poll(async () => fields(await copied(page, 'Copy link')), {timeout: 60_000}).toMatchObject(fields(link));
  }
});
