// A lesson's Markdown, as `ordain serve` shows it and in the pages that are one file.
import {execFileSync, spawn} from 'node:child_process';
import {once} from 'node:events';
import {copyFileSync, cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import {pathToFileURL} from 'node:url';
import type {Page} from 'playwright-core';
import {afterAll, afterEach, beforeAll, expect, it} from 'vitest';
import {downloaded, kProgram, kRoot, Reader} from './browser';

const kText = `
A quorum of 2 * f + 1 sends 2 * n messages, _not_ \\*one\\*, if f &le; n.

3. Prepare
   - promise **the \`ballot\`**
   - reject
4. Accept

> Safety comes first.
>
> Liveness follows.

![The explorer](figures/shown.png)

See [Paxos [1998]](https://example.org/Paxos_(protocol)?a=1&amp;b=2), <b onclick="alert(1)">bold</b>.

<img src="x" onerror="alert(1)">

[one](javascript:alert(1)) [two](JAVA&#115;CRIPT:alert(1)) ![three](javascript:alert(1)) [four](data:text/html,x)
`;
const kLesson = '#/lesson?file=lessons/mine.md';
const home = mkdtempSync(join(tmpdir(), 'ordain-')), course = join(home, 'course');
let reader: Reader;

beforeAll(async () => {
  for (const used of ['ping', 'playgrounds']) cpSync(join(kRoot, 'scenarios', used), join(course, used), {recursive: true});
  mkdirSync(join(course, 'lessons/figures'), {recursive: true});
  for (const name of ['shown.png', 'private.png'])
    copyFileSync(join(kRoot, 'tools/docs/explorer.png'), join(course, 'lessons/figures', name));
  const lesson = readFileSync(join(kRoot, 'scenarios/lessons/message.md'), 'utf8');
  writeFileSync(join(course, 'lessons/mine.md'), lesson.replace(/^## .*\n/m, title => title + kText));
  writeFileSync(join(course, 'lessons/README.md'), 'No list yet, but see [week 1](Week1.md).');
  writeFileSync(join(course, 'lessons/Week1.md'), lesson);
  reader = await Reader.start();
});
afterAll(async () => {
  await reader.close();
  rmSync(home, {recursive: true});
});
afterEach(() => expect(reader.complaints.splice(0)).toEqual([]));

async function expectLesson(page: Page): Promise<void> {
  const prose = page.locator('section[aria-current=step] .prose'), texts = (of: string) => prose.locator(of).allInnerTexts();
  const image = prose.getByAltText('The explorer');
  expect(await image.evaluate((one: HTMLImageElement) => one.decode().then(() => one.naturalWidth))).toBeGreaterThan(0);
  expect((await texts('p'))[0]).toBe('A quorum of 2 * f + 1 sends 2 * n messages, not *one*, if f ≤ n.');
  expect(await texts('ol[start="3"] > li > ul > li')).toEqual(['promise the ballot', 'reject']);
  expect(await texts('li strong > code')).toEqual(['ballot']);
  expect(await texts('blockquote > p')).toEqual(['Safety comes first.', 'Liveness follows.']);
  expect(await prose.getByRole('link', {name: 'Paxos [1998]'}).getAttribute('href')).toBe('https://example.org/Paxos_(protocol)?a=1&b=2');
  expect(await prose.innerText()).toMatch(/<b onclick="alert\(1\)">bold<\/b>\.\s+<img src="x" onerror="alert\(1\)">/);
  expect(await texts('[onclick], [onerror]')).toEqual([]);
  expect(await texts('a:not([href])')).toEqual(['one', 'two', 'three', 'four']);
}

it('shows it as GitHub does, publishes only its own image, and saves that with it', async () => {
  const server = spawn(kProgram, ['serve', course, '--port', '0'], {cwd: home, stdio: ['ignore', 'pipe', 'inherit']});
  try {
    const url = /http:\S+/.exec(String(await once(server.stdout, 'data')))![0], page = await reader.open(kLesson, {url});
    await expectLesson(page);
    expect((await fetch(new URL('scenarios/lessons/figures/private.png', url))).status).toBe(404);
    await page.getByRole('button', {name: 'Menu'}).click();
    const download = await downloaded(page, () => page.getByRole('button', {name: 'Save as one file'}).click());
    await download.saveAs(join(home, 'saved.html'));
    await page.goto(pathToFileURL(join(home, 'saved.html')).href);
    await expectLesson(page);
  } finally {
    server.kill();
  }
});

it('follows a link to a lesson, whatever its name', async () => {
  execFileSync(kProgram, ['serve', course, '--write', join(home, 'linked.html')]);
  const page = await reader.open(kLesson, {url: pathToFileURL(join(home, 'linked.html')).href, offline: true});
  await page.evaluate(() => void (location.hash = '#/read?file=lessons/README.md'));
  await page.getByRole('link', {name: 'week 1'}).click();
  await page.getByText('1 of 8', {exact: true}).waitFor();
  await page.goBack();
  await page.getByText('No list yet').waitFor();
});

it('shows it in a course that is one file', async () => {
  execFileSync(kProgram, ['serve', course, '--write', join(home, 'course.html')]);
  await expectLesson(await reader.open(kLesson, {url: pathToFileURL(join(home, 'course.html')).href, offline: true}));
});
