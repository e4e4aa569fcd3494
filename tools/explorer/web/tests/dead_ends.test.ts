// Nothing that a reader does is lost or silently ignored. The tests share one page, to save time.
import {spawnSync} from 'node:child_process';
import {mkdtempSync, rmSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import {pathToFileURL} from 'node:url';
import type {Page} from 'playwright-core';
import {afterAll, afterEach, beforeAll, expect, it} from 'vitest';
import {kProgram, kRoot, openDetails, openSettings, Reader, settled, showPicture} from './browser';

const kCrash = '#/run?scenario=raft/leader_crash.json', kWide = {width: 1440, height: 900}, soon = {timeout: 120_000};
const folder = mkdtempSync(join(tmpdir(), 'ordain-'));
const inFolder = {cwd: folder, encoding: 'utf8', env: {...process.env, TMPDIR: folder, ORDAIN_PAGE: join(kRoot, 'build/page/site')}} as const;
let reader: Reader, page: Page, home: string;

beforeAll(async () => {
  reader = await Reader.start();
  page = await reader.open('#/');
  home = page.url().replace(/#.*/, '');
  await page.addInitScript('delete Navigator.prototype.clipboard'); // as over plain HTTP
  await page.evaluate('delete Navigator.prototype.clipboard');
});
afterAll(async () => {
  rmSync(folder, {recursive: true});
  await reader.close();
});
afterEach(() => expect(reader.complaints.splice(0)).toEqual([]));

const press = (name: string) => page.getByRole('button', {name, exact: true}).click();
async function chips(count: number) {
  await openDetails(page);
  await expect.poll(() => page.locator('.entries li', {hasNotText: 'No automatic healing'}).count(), soon).toBe(count);
  await settled(page); // only then does the address follow
}
async function visit(hash: string, viewport = kWide) {
  await page.setViewportSize(viewport);
  await page.goto(`${home}#/read`);
  await page.locator('.prose').waitFor();
  await page.goto(home + hash);
  await page.locator('.say, .cm-content, input[type=search], .failed').first().waitFor();
}
async function copy(what: string): Promise<string> {
  await openDetails(page);
  await press(`Copy ${what}`);
  await page.getByText(`Copied the ${what}`).waitFor();
  return page.getByRole('textbox', {name: `The ${what}`}).inputValue();
}
async function put(server: string, value: string) {
  await page.getByRole('button', {name: new RegExp(`^${server}, `)}).click();
  await page.getByRole('form', {name: 'Put'}).getByLabel('Value').fill(value);
  await page.keyboard.press('Enter');
}
async function digestOfCommand(): Promise<string> {
  const command = (await copy('command')).replace('| ordain ', '| "$0" ');
  return JSON.parse(spawnSync('sh', ['-c', `${command} --format json`, kProgram], inFolder).stdout).digest;
}
async function isInView(name: string | RegExp, role: 'button' | 'application' = 'button'): Promise<boolean> {
  return page.getByRole(role, {name}).evaluate(element => {
    const {left, right, bottom} = element.getBoundingClientRect();
    return element.contains(document.elementFromPoint((left + right) / 2, bottom - 2));
  });
}

it('keeps a client request over a reload, and undoes changes with Back and Ctrl+Z', async () => {
  await visit(`${kCrash}&step=300&node=n2`);
  await page.getByTitle(/matchIndex for n.*nextIndex/).first().waitFor();
  await showPicture(page, 'Full trace');
  await openDetails(page);
  await put('n2', '1001');
  await page.locator('.entries').getByText(/1001 via n2/).waitFor();
  await settled(page); // until the menu closes, keys go to its input
  await page.keyboard.press('2');
  await press('Pause');
  await chips(2);
  const link = await copy('link');
  expect(link).toMatch(/view=Events.*&set=\/continuation\/events/);
  await page.reload();
  await chips(2);
  await page.getByRole('searchbox', {name: 'Filter'}).waitFor();
  await page.goBack();
  await chips(1);
  await page.getByRole('button', {name: /^Remove: Put/}).click();
  await chips(0);
  await page.keyboard.press('Control+z');
  await chips(1);
  await page.goBack();
  await chips(0);
});

it('applies the settings that a mutant needs, and disables one that excludes it', async () => {
  await visit(kCrash);
  await openDetails(page);
  await openSettings(page);
  const mutant = page.getByRole('checkbox', {name: /does not advance nextIndex with matchIndex/i});
  await mutant.check();
  await page.getByText('Applied for the mutant: pipeline = false.').waitFor();
  const other = page.getByRole('checkbox', {name: /a pipelining leader does not reset nextIndex/i});
  await other.scrollIntoViewIfNeeded();
  await page.getByText(/Not available here: .*set pipeline to true/).first().waitFor();
  await expect.poll(() => other.isDisabled(), soon).toBe(true);
  await mutant.uncheck();
  await chips(1);
});

it('reports a refused change and goes on, and offers a way out of a bad link', async () => {
  await visit(kCrash);
  await openDetails(page);
  await page.locator('input[type=file]').setInputFiles({name: 'bad.json', mimeType: 'application/json', buffer: Buffer.from('{"protocol": "rapht", "nodes": 3}')});
  await page.getByRole('alert').getByText(/Not applied: .*rapht/).waitFor();
  await page.keyboard.press('l');
  await page.locator('.say').getByText('becomes a candidate').waitFor();
  await page.goto(`${home}${kCrash}&set=/nodes=none`);
  await page.getByRole('link', {name: 'Open it without the changes'}).click();
  await page.locator('.say').waitFor();
});

it('stays in the editor after a typo, keeps its text, and copies a command that includes it', async () => {
  await visit('#/edit?scenario=ping/happy.json');
  const editor = page.locator('.cm-content');
  const type = async (text: string) => {
    await editor.press('ControlOrMeta+a');
    await page.keyboard.insertText(text);
  };
  await type('{"name": "it\'s mine", "protocol": "ping", "nodes": 4, "sede": 1}');
  await page.reload();
  await editor.getByText('sede').waitFor();
  await press('Run');
  await page.getByRole('alert').getByText(/Cannot run: .*sede/).waitFor();
  await type('{"name": "it\'s mine", "protocol": "ping", "nodes": 4}');
  await press('Run');
  const digest = await digestOfCommand();
  expect(await page.locator('.digest').textContent()).toBe(digest);
  await page.goBack();
  await editor.getByText('mine').waitFor();
});

it('shows the lost entry of Figure 8, with its buttons and its whole timeline in view', async () => {
  await visit(kCrash);
  await openSettings(page);
  await press('Find a failing seed');
  await press('Stop');
  await page.getByRole('listitem').filter({hasText: 'violates commit_own_term'}).getByRole('link').click();
  await page.getByText('Violated: Leader completeness').waitFor();
  expect(await isInView('Try without single faults')).toBe(true);
  await showPicture(page, 'Messages');
  await page.setViewportSize({width: 1366, height: 650});
  await expect.poll(() => isInView(/^Timeline/, 'application'), soon).toBe(true);
});

it('follows a link that is clicked just before a run writes its address', async () => {
  await visit(kCrash);
  // The next delayed write of the address runs between the navigation and its event.
  await page.evaluate(`{
    const real = setTimeout;
    window.setTimeout = (action, delay) => delay !== 250 ? real(action, delay) : real(() => {
      window.setTimeout = real;
      location.hash = '#/read';
      action();
    }, delay);
  }`);
  await page.keyboard.press('ArrowRight');
  await page.locator('.prose').waitFor({timeout: soon.timeout});
  expect(page.url()).toBe(`${home}#/read`);
});

it('searches the list, starts a phone’s next page at its top, and selects a worker', async () => {
  await visit('#/?view=scenarios', {width: 390, height: 844});
  await page.getByRole('heading', {name: 'Collections'}).waitFor();
  await page.getByRole('searchbox').fill('hadoop straggler');
  await page.getByRole('link', {name: 'straggler', exact: true}).first().click();
  await page.locator('.say').waitFor();
  expect(await page.evaluate(() => scrollY)).toBe(0);
  await page.setViewportSize({width: 1024, height: 768});
  await page.getByText('No job has started.').waitFor();
  await page.keyboard.press('End');
  await expect.poll(async () => (await page.getByText('Map', {exact: true}).boundingBox())?.x ?? 0, soon).toBeGreaterThan(12);
  await page.keyboard.press('Home');
  await page.getByText('No job has started.').waitFor();
  await page.getByRole('button', {name: /^n3, /}).click();
  await press('Crash');
  await chips(1);
});

it('copies a command that includes the --set options of a one-file page', async () => {
  const file = join(folder, 'set.html'), options = ['--set', '/nodes=4', '--trace', file, '--format', 'json'];
  const {stdout} = spawnSync(kProgram, ['run', join(kRoot, 'scenarios/ping/happy.json'), ...options], inFolder);
  await page.setViewportSize(kWide);
  await page.goto(pathToFileURL(file).href);
  expect(await digestOfCommand()).toBe(JSON.parse(stdout).digest);
});

it('draws a program’s reported logs, and opens on its violation', async () => {
  const file = join(folder, 'run.html');
  const {stderr} = spawnSync(kProgram, [
    ...'test --no-store -w echo --node-count 3 --time-limit 3 --rate 10'.split(' '), '--trace', file,
    '--bin', join(kRoot, 'tests/programs/reporter.py'), '--', 'two',
  ], inFolder);
  await page.setViewportSize(kWide);
  await page.goto(pathToFileURL(file).href).catch(() => expect.fail(stderr));
  await page.locator('.when').getByText('Violated: Election safety').waitFor();
  await page.getByRole('button', {name: 'n0, term 1, Leader'}).waitFor();
  await page.locator('.logs').getByTitle(/^entry 3: .*term 1/).first().waitFor();
  await page.getByText('Standard error of n1').waitFor();
  expect(await page.locator('.cluster').textContent()).not.toMatch(/lin-kv|last log/);
  expect(await copy('link')).toMatch(/^file:.*step=\d+/);
});

it('says why it cannot start', async () => {
  await page.addInitScript('delete globalThis.WebAssembly');
  await page.goto(home);
  await page.getByText(/The explorer has not started.*WebAssembly is turned off/s).waitFor();
});
