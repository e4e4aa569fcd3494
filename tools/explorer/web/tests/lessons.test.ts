// A student at work: each lesson is gone through on the page, with the answers that its file has, and the
// run beside it decides as the file says. The tests share one tab, so that the core is compiled once.
import {execFileSync} from 'node:child_process';
import {cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import {pathToFileURL} from 'node:url';
import type {Locator, Page} from 'playwright-core';
import {afterAll, afterEach, beforeAll, expect, it} from 'vitest';
import {kEngine, pack} from '../src/model/address';
import {measure} from './legibility';
import {barriers, copied, downloaded, kProgram, kRoot, openDetails, Reader, settled, showPicture} from './browser';

const kWide = {width: 1440, height: 900}, kProjector = {width: 1024, height: 768}, kPhone = {width: 390, height: 720};
const folder = mkdtempSync(join(tmpdir(), 'ordain-'));
let reader: Reader, page: Page;
beforeAll(async () => void (page = await (reader = await Reader.start()).open('#/')));
afterAll(async () => {
  await reader.close();
  rmSync(folder, {recursive: true});
});
afterEach(() => expect(reader.complaints.splice(0)).toEqual([]));

const file = (name: string) => readFileSync(join(kRoot, 'scenarios/lessons', name), 'utf8');
const kLessons = [...file('README.md').matchAll(/^\d+\. \[.+?\]\((\w+)\.md\)/gm)].map(([, name]) => name);
const here = (on = page) => on.locator('section[aria-current=step]');
const button = (name: string | RegExp) => page.getByRole('button', {name, exact: true});
const link = (name: string | RegExp) => page.getByRole('link', {name, exact: true});
const told = (text: string | RegExp, on = page) => here(on).getByRole('status').getByText(text).waitFor();
const inMenu = async (item: Locator) => (await button('Menu').click(), item.click());
const loaded = () => page.locator('.run[aria-busy=false]').waitFor();

// Arrives as a reader who has only these saved answers.
async function go(hash: string, viewport = kWide, saved = {}) {
  await page.evaluate(() => void (location.hash = '#/read'));
  await page.getByRole('heading', {name: /^Teaching/}).waitFor();
  await page.evaluate(text => localStorage.setItem('ordain-lessons', text), JSON.stringify(saved));
  await page.setViewportSize(viewport);
  await page.evaluate(to => void (location.hash = to), hash);
  await page.locator('h1', {hasNotText: /^Teaching/}).waitFor();
}
const follow = (hash: string) => page.evaluate(to => void (location.hash = to), hash);
async function isDone(title: RegExp): Promise<boolean> {
  await follow('#/');
  return /done/.test((await link(title).textContent())!);
}
// As release 0.14 stored a lesson.
const savedBy014 = (name: string, part: number, done: boolean, work: string) =>
  ({[`lessons/${name}.md`]: {part: part - 1, done, address: `#/lesson?file=lessons/${name}.md&part=${part}&${work}&engine=0.14`}});
const settingsOf = (part: number, settings: string[]) => settings.map(one => `&set${part}=${encodeURIComponent(one)}`).join('');
// `part` is the number in a link.
const lesson = (name: string, part?: number, viewport = kWide) => go(`#/lesson?file=lessons/${name}.md${part ? `&part=${part}` : ''}`, viewport);
// Whether a click in its middle would reach the element, without scrolling.
const inSight = (element: Locator) => element.evaluate(one => {
  const {x, y, width, height} = one.getBoundingClientRect();
  return one.contains(document.elementFromPoint(x + width / 2, y + height / 2));
});

// By the titles of their parts.
function answers(name: string): Map<string, {option?: number; set?: string[]; events?: object[]}> {
  const apart = file(name + '.md').split('\n# Answers\n')[1] ?? '';
  return new Map(apart.split(/^## /m).slice(1).map(part => {
    const block = /```json answer\n([^]*?)\n```/.exec(part)?.[1] ?? '{}';
    return [part.slice(0, part.indexOf('\n')), JSON.parse(block)];
  }));
}
async function fillIn(setting: string) {
  const [, key, text] = /([^/=]+)=(.*)$/.exec(setting)!, value = JSON.parse(text);
  const field = here().getByRole('group', {name: key.replaceAll('_', ' '), exact: true});
  if (typeof value === 'string') await field.getByRole('combobox').selectOption(value);
  else if (typeof value === 'boolean' || !value.length && Array.isArray(value)) await field.getByRole('checkbox').click();
  else for (const [i, one] of [value].flat().entries()) await field.getByRole('spinbutton').nth(i).fill(`${parseFloat(one)}`);
}

// What would have to be scrolled inside the page: a picture, or the last of the highlighted rules.
const cutOff = () => page.evaluate(async () => {
  await new Promise(done => requestAnimationFrame(() => requestAnimationFrame(done))); // pictures measure their frames
  const cut = [...document.querySelectorAll('[data-picture], [data-picture] .content')]
    .filter(one => one.scrollHeight > one.clientHeight + 2 || one.scrollWidth > one.clientWidth + 2);
  const rule = [...document.querySelectorAll('.rules [aria-current]')].at(-1), bottomOf = (one: Element) => one.getBoundingClientRect().bottom;
  if (rule && bottomOf(rule) > 2 + Math.min(bottomOf(rule.parentElement!), bottomOf(document.querySelector('nav[aria-label=Parts]')!))) cut.push(rule);
  return cut.map(one => one.textContent!.slice(0, 40));
});

it.each(kLessons)('%s: on a projector, its questions come out as it says, and Next stays in sight', async name => {
  await lesson(name, undefined, kProjector);
  const right = answers(name), parts = file(`${name}.md`).split('\n# Answers\n')[0].match(/^## /gm)!.length;
  for (let part = 1; part <= parts; ++part) {
    await page.getByText(`${part} of ${parts}`, {exact: true}).waitFor();
    await loaded();
    expect.soft(await cutOff(), `part ${part}`).toEqual([]);
    const title = (await here().locator('h2').textContent())!.trim(), {option, set} = right.get(title) ?? {};
    if (option) {
      await here().getByRole('radio').nth(option - 1).check();
      await button('Check').click();
      await told(/^Correct\./);
    } else if (title.startsWith('Fix it')) {
      for (const setting of set!) await fillIn(setting);
      await button(/^Test with/).click();
      await told(/^Correct\./);
    }
    expect(await page.getByRole('alert').count()).toBe(0);
    const next = part < parts ? button('Next') : link(name === kLessons.at(-1) ? 'All lessons' : 'Next lesson');
    expect([await inSight(next), await inSight(page.locator('[data-picture]').last())]).toEqual([true, true]);
    if (part < parts) await next.click();
  }
});

it.each(kLessons)('%s: each part fits 1280x720 with at most 16 controls, and without a stale picture', async name => {
  await go(`#/lesson?file=lessons/${name}.md`, {width: 1280, height: 720});
  for (const [i, part] of file(`${name}.md`).split('\n# Answers\n')[0].split(/^## /m).slice(1).entries()) {
    if (i) {
      const picture = await button('Next').evaluate(async (next: HTMLElement) => {
        next.click();
        await Promise.resolve(); // the text has changed, and the core has not answered yet
        return getComputedStyle(document.querySelector('.frames')!).visibility;
      });
      expect(picture).toBe(part.includes('```json run') ? 'hidden' : 'visible');
    }
    await loaded();
    if (part.startsWith('Fix it')) await button(/^Test with/).waitFor();
    const cut = await page.locator('article, .run, [data-picture]').evaluateAll(all =>
      all.filter(one => one.scrollHeight > one.clientHeight + 1 || one.scrollWidth > one.clientWidth + 1).map(one => one.className));
    expect.soft(cut, `part ${i + 1}`).toEqual([]);
    expect.soft((await page.evaluate(measure)).controls.length, `part ${i + 1}`).toBeLessThanOrEqual(16);
    expect(await here().locator('.prose').evaluate(text => getComputedStyle(text).fontSize)).toBe('17px');
  }
});

it.each([
  'sharding.md&part=5&set5=/overrides/n2>n3%2313 drop=1&answer5=1', 'hashing.md&part=2&answer2=2',
  'paxos.md&part=7&set7=/config/back_off="30ms"&answer7=1',
  'figure_8.md&part=10&set10=/faults/-={"at":"400ms","crash":"n4"}&set10=/config/requests/-={"at":"500ms","to":"n5","value":1001}&answer10=1',
])('still accepts the answer in a link of release 0.10: %s', async rest => {
  await go(`#/lesson?file=lessons/${rest}`);
  await told(/^Correct\./);
});

it.each([
  ['paxos', 4, 'Predict: which value does n1 propose?'], ['election', 7, 'Fix it: elect a leader'], ['commit', 5, 'Three-phase commit adds pre-commit'],
  ['hashing', 1, 'Keys and tokens on a ring'], ['stragglers', 4, 'Backup tasks'], ['lineage', 4, 'Caching an RDD'], ['sharding', 7, 'Rebalancing'],
])('opens the subject of a released link to %s, part %i', async (name, part, title) => {
  await lesson(name, part);
  await here().getByRole('heading', {name: title}).waitFor();
  await page.waitForURL(new RegExp(`part=${part}&`));
});

it('opens the earlier version for a released link’s answer, and offers the same subject in the current one', async () => {
  await go('#/lesson?file=lessons/election.md&part=4&answer4=5&engine=0.13', {width: 1024, height: 500});
  await told(/^Incorrect\./);
  expect(await inSight(page.getByRole('note'))).toBe(true);
  await link('Open the current version').click();
  await button('Check').waitFor();
  expect(page.url()).toContain('file=lessons/election.md&part=4&engine=');
  expect(await page.getByRole('note').count()).toBe(0);
});

it('returns from a released link to a challenge to the version of its lesson', async () => {
  const text = await pack(readFileSync(join(kRoot, 'tests/released/0.13/playground/continued.json'), 'utf8'));
  await go(`#/play?lesson=lessons/election.md&text=${text}&engine=0.13`);
  expect(await page.getByRole('link', {name: 'Back to the lesson'}).getAttribute('href')).toContain('file=until_0_13/election.md&part=8');
});

it('asks again if a link has an option that does not exist', async () => {
  await go(`#/lesson?file=lessons/election.md&part=4&answer4=5&engine=${kEngine}`);
  await button('Check').waitFor();
});

it('finds the answers that 0.14 saved by every way into the lesson, until the reader starts over', async () => {
  await go('#/', kWide, savedBy014('election', 4, true, 'answer4=2'));
  await link('Lesson on Raft').click();
  await told(/orrect\./);
  await follow('#/lesson?file=lessons/logical_time.md&part=99');
  await link('Next lesson').click();
  await told(/orrect\./);
  await follow('#/lesson?file=lessons/election.md&part=1');
  await page.waitForURL(/part=1&answer4=2/);
  await button('Next').click();
  await page.reload();
  await loaded();
  expect(page.url()).toContain('answer4=2');
  expect(await isDone(/^Leader election/)).toBe(true);
  await link(/^Leader election/).click();
  await inMenu(button('Start over'));
  await follow('#/lesson?file=lessons/election.md&part=4');
  await button('Check').waitFor();
  expect(await isDone(/^Leader election/)).toBe(false);
});

it('shows the answers of another person’s link, and keeps the reader’s own', async () => {
  const theirs = `#/lesson?file=lessons/majorities.md&part=4&answer4=1&engine=${kEngine}`;
  await go(theirs, kWide, savedBy014('majorities', 4, false, 'answer2=2&answer4=3'));
  await button('Next').click();
  await button('Previous').click();
  await page.reload();
  await told('Incorrect.');
  expect(page.url()).not.toContain('answer2');
  await link('Open your own').click();
  await told(/^Correct\./);
  await follow(theirs);
  await button('save these as yours').click();
  await follow('#/lesson?file=lessons/majorities.md');
  await page.waitForURL(/answer2=2&answer4=1/);
});

it('keeps an answer over a reload during its playback', async () => {
  await lesson('majorities', 2);
  await here().getByRole('radio').nth(1).check();
  await page.emulateMedia({reducedMotion: 'no-preference'});
  await page.evaluate('window.requestAnimationFrame = () => 0'); // the playback never ends
  await button('Check').click();
  await page.reload();
  await page.emulateMedia({reducedMotion: 'reduce'});
  await told(/^Correct\./);
});

it('highlights the rule that has fired last', async () => {
  await lesson('paxos', 2);
  const fired = page.getByRole('list', {name: 'Rules'}).locator('[aria-current]');
  await fired.getByText(/^proposer, once/).waitFor();
  await button('Next').click();
  await fired.getByText(/^acceptor, on Accept/).waitFor();
  expect(await fired.count()).toBe(1);
});

it.each([
  ['election', 1, ['Cluster']], ['logical_time', 4, ['Messages']], ['figure_8', 2, ['Cluster', 'Logs']], ['hashing', 6, ['Placement', 'Loads']],
])('%s: part %i shows only the pictures that it names', async (name, part, pictures) => {
  await lesson(name, part);
  await loaded();
  expect(await page.locator('[data-picture]').evaluateAll(all => all.map(one => (one as HTMLElement).dataset.picture))).toEqual(pictures);
  await button(/^Fill the window/).last().click();
  expect([await page.locator('article').isVisible(), await page.locator('[data-picture]').count()]).toEqual([false, 1]);
});

it.each(['sharding', 'lineage'])('%s: on a phone, each part begins at its title, and its pictures are whole', async name => {
  await lesson(name, undefined, kPhone);
  for (let part = 1; ; ++part) {
    await loaded();
    expect.soft([await inSight(here().locator('h2')), await cutOff()], `part ${part}`).toEqual([true, []]);
    await page.locator('[data-picture]').last().scrollIntoViewIfNeeded();
    if (!(await button('Next').count())) break;
    expect([await inSight(button('Run the clock')), await inSight(button('Next'))]).toEqual([true, true]);
    await button('Next').click();
  }
});

it('shows both pictures on a phone, and the play bar covers no question in Present', async () => {
  await lesson('figure_8', 5, kPhone);
  await loaded();
  expect(await page.locator('[data-picture]').count()).toBe(2);
  await page.keyboard.press('p');
  expect(await page.locator('article section:visible').count()).toBe(1);
  for (const viewport of [kPhone, kProjector]) {
    await page.setViewportSize(viewport);
    await page.getByRole('radio').first().check();
    await button('Check').scrollIntoViewIfNeeded();
    expect([await inSight(button('Check')), await inSight(button('Run the clock'))]).toEqual([true, true]);
  }
});

it('leaves the arrows to the time slider, and keeps the focus at an answer', async () => {
  await lesson('message', 2);
  await loaded();
  await page.getByRole('slider').press('ArrowRight');
  await page.waitForURL(/part=2&step=/);
  await button('Next').press('ArrowRight');
  await here().getByRole('radio').first().check();
  await button('Check').press('Enter');
  await told('Incorrect.');
  await page.keyboard.press('Tab');
  expect(await page.locator(':focus').textContent()).toBe('Try again');
});

it('shows on a phone’s start page where to begin, how far the reader is, and what is done', async () => {
  await go('#/', kPhone, savedBy014('message', 8, true, 'answer3=2'));
  expect([await inSight(link('Start lesson 2')), await link(/^Ping:/).getByText('done').isVisible()]).toEqual([true, true]);
  await link('Start lesson 2').click();
  await button('Next').click();
  await follow('#/');
  await link('Continue lesson 2').waitFor();
  await link(/^Logical time/).getByText('part 2 of 7').waitFor();
  await link('Lesson on Three-phase commit').click();
  await here().getByRole('heading', {name: 'Three-phase commit starts with the same vote'}).waitFor();
});

it('does not play past an open prediction, says why an answer is wrong, and asks again', async () => {
  await lesson('linearizability', 3);
  await page.getByText('The history is linearizable so far.', {exact: true}).waitFor();
  await page.keyboard.press('s');
  await page.getByText('The run waits here').waitFor();
  await button('Next').click();
  await page.getByRole('radio').first().check();
  await button('Check').click();
  await told('Incorrect.');
  await page.getByText(/^The history is not linearizable/).waitFor();
  await button('Try again').click();
  await page.getByText('The history is linearizable so far.', {exact: true}).waitFor();
  expect(await page.getByRole('radio').first().isChecked()).toBe(false);
});

it('grades what a student breaks, and keeps it through Explore, Back, a reload and a link', async () => {
  await lesson('message', 7);
  await button(/^n2/).click();
  await button('Crash').click();
  await button('Check').click();
  await told(/a run in which n3 reports "sent"/);
  await button(/^Remove: Crash n2/).click();
  await button(/^n1/).click();
  await button('Crash').click();
  await button(/^Remove: Crash n1/).waitFor();
  expect(await here().getByRole('status').textContent()).toBe('');
  await button('Check').click();
  await told(/^Correct\./);

  await inMenu(link('Explore'));
  await openDetails(page);
  await page.getByRole('region', {name: 'Your story'}).getByRole('button', {name: /^Remove: Crash n1/}).waitFor();
  await page.goBack();
  await told(/^Correct\./);
  await page.reload();
  await told(/^Correct\./);
  await page.evaluate(() => Object.defineProperty(navigator, 'clipboard', {value: undefined})); // as over plain HTTP
  await inMenu(button('Copy link'));
  const handedIn = new URL(await page.getByRole('textbox', {name: 'The link'}).inputValue()).hash;
  expect(await isDone(/^Ping:/)).toBe(false);
  await go(handedIn);
  await button('Next').click();
  await page.getByText('1 of 4 answers correct').waitFor();

  await button('Previous').click();
  await button('Previous').click();
  await loaded();
  await button(/^Check this step/).click();
  await told('It has not happened yet.');
  for (let step = 0; step < 40 && !(await here().getByRole('status').getByText(/^Correct\./).count()); ++step) {
    const before = page.url();
    await button('Step').click();
    await page.waitForURL(url => url.href !== before);
    await button(/^Check this step/).click();
    await page.locator('button:enabled', {hasText: /^Check this step/}).waitFor(); // while it is decided, it cannot be pressed
  }
  await told(/^Correct\./);
});

it('lets a student submit a request to Raft, and marks a lesson done only when it is answered', async () => {
  await lesson('figure_8', 10);
  await button(/^n4,/).click();
  await button('Crash').click();
  await button(/^Remove: Crash n4/).waitFor();
  await button(/Leader/).click();
  await button('Send').first().click();
  await button(/^Remove: Put/).waitFor();
  await button('Check').click();
  await told(/^Correct\./);
  expect(await isDone(/^Log replication/)).toBe(false);
  const {events, set} = [...answers('linearizability').values()].at(-1)!;
  const solution = settingsOf(6, [...events!.map(event => `/events/-=${JSON.stringify(event)}`), ...set!]);
  await go(`#/lesson?file=lessons/linearizability.md&part=5&answer4=2&set5=/mutants=[]&answer5=1${solution}&answer6=1`);
  await button('save these as yours').click();
  await button('Next').click();
  await link('Next lesson').click();
  await page.getByRole('heading', {name: 'Two-phase and three-phase commit'}).waitFor();
  expect(await isDone(/^Linearizability of/)).toBe(true);
});

it('lets a student solve a challenge in the playground, and saves it at once beside the earlier answers', async () => {
  const work = `answer2=2&answer4=3${settingsOf(7, answers('majorities').get('Break it: make the cluster unavailable')!.set!)}&answer7=1`;
  await go('#/lesson?file=lessons/majorities.md', kPhone, savedBy014('majorities', 8, false, work));
  await link('Open the playground').click();
  await page.getByRole('region', {name: 'Challenge'}).waitFor();
  await page.reload();
  const act = async (...names: (string | RegExp)[]) => {
    for (const name of names) await button(name).first().click();
    await page.getByRole('dialog', {name: 'Actions'}).waitFor({state: 'detached'});
  };
  await act(/^n5, /, 'Crash');
  await act(/^c1\b/, 'Put…', 'Send');
  await button(/^c1, (?!idle)/).waitFor();
  await page.keyboard.press('s');
  await button('c1, idle').waitFor();
  await act(/^n5, /, 'Restart');
  await act(/^n5, /, /election/);
  await act(/^n1, /, 'Crash');
  await page.locator('[data-picture]').last().scrollIntoViewIfNeeded();
  await page.keyboard.press('s');
  expect(await inSight(page.getByRole('heading', {name: 'Solved'}))).toBe(true);
  const solved = new URL(await copied(page, 'Copy link')).hash;
  expect(await isDone(/^Majority quorums/)).toBe(true);
  await link(/^Majority quorums/).click();
  await page.getByText('4 of 4 answers correct').waitFor();

  await go(solved); // as a classmate
  await link('Back to the lesson').click();
  await page.getByText('1 of 4 answers correct').waitFor();
  await link('Open your own').click();
  await page.getByText('1 of 8', {exact: true}).waitFor();
  expect(page.url()).not.toContain('answer');
});

it('shows in the table of ballots only what has happened at this step', async () => {
  await go('#/run?scenario=paxos/bound_by_a_vote.json&node=n1&tab=step');
  const accepted = page.locator('.ballots tbody tr:first-child td:nth-of-type(1) [aria-label^=accepted]');
  for (let step = 0; step < 30 && !(await accepted.count()); ++step) {
    await button('Step').click();
    await settled(page);
  }
  expect(await page.locator('aside').textContent()).toMatch(/Accepted\s*(none)?red in 1\.n1/);
});

it('compares 2PC with 3PC, and the ring with hash mod N, from the lessons and with a link to each state', async () => {
  await lesson('commit', 21);
  await link(/^Compare both/).click();
  const verdict = (name: string, text: string) => page.getByRole('region', {name}).getByRole('heading', {name: text}).waitFor();
  await verdict('Two-phase commit', 'Blocked until the fault ends');
  await verdict('Three-phase commit', 'Not blocked');
  for (const [name, value] of [['Site', 'flight'], ['Kind of fault', 'isolate'], ['Moment', 'decision']])
    await page.getByRole('combobox', {name}).selectOption(value);
  await page.waitForURL(/moment=decision/);
  await go(new URL(page.url()).hash);
  await verdict('Three-phase commit', 'Atomicity is violated');

  await go('#/');
  await link(/^The ring beside/).click();
  await button('32').click();
  await button('n2 leaves').click();
  await page.getByText(/n2 leaves\. The ring moves/).waitFor();
  expect(await page.getByRole('img', {name: / 0 unnecessarily/}).count()).toBe(1);
  await page.waitForURL(/tokens=32&changes=n5-n2/);

  await link('Linearizability').click();
  await page.getByText(/but x is/).waitFor();
  for (const [i, point] of ['35', '30', '38'].entries()) await page.getByRole('slider').nth(i).fill(point);
  await page.getByText('Every read fits').waitFor();
});

it('labels the keys of the ring, and reaches a server through the cluster', async () => {
  await lesson('hashing', 1);
  await page.locator('svg text', {hasText: 'wolf'}).waitFor();
  await showPicture(page, 'Cluster');
  await button(/^n3\b/).click();
  await button('Crash').waitFor();
});

it('opens a teacher’s course from disk without a network, and a lesson that is saved from it', async () => {
  for (const used of ['ping', 'playgrounds']) cpSync(join(kRoot, 'scenarios', used), join(folder, 'mine', used), {recursive: true});
  writeFileSync(join(folder, 'mine/week 1.md'), file('message.md').replaceAll('../', '').replace('# Ping', '# </script> Week 1'));
  execFileSync(kProgram, ['serve', join(folder, 'mine'), '--write', join(folder, 'site')]);
  const url = pathToFileURL(join(folder, 'site/index.html')).href, disk = await reader.open('#/', {url, offline: true});
  reader.complaints.splice(0); // the browser refuses the folder's modules, before it turns to the one file
  expect(disk.url()).toContain('/course.html');
  await disk.getByRole('link', {name: /^<\/script> Week 1/}).click();
  for (let i = 0; i < 2; ++i) await disk.getByRole('button', {name: 'Next', exact: true}).click();
  await disk.getByRole('radio').nth(1).check();
  await disk.getByRole('button', {name: 'Check', exact: true}).click();
  await told(/^Correct\./, disk);
  await disk.getByRole('button', {name: 'Menu'}).click();
  const download = await downloaded(disk, () => disk.getByRole('button', {name: 'Save as one file'}).click());
  await download.saveAs(join(folder, 'saved.html'));
  await disk.goto(pathToFileURL(join(folder, 'saved.html')).href);
  await told(/^Correct\./, disk);
  await disk.close();
});

it.each([
  '#/', '#/lesson?file=lessons/election.md&part=4', '#/lesson?file=lessons/hashing.md&part=6', '#/compare?view=commit',
  '#/compare?view=points', '#/read?file=lessons/TEACHING.md',
])('keeps nobody out of %s', async hash => {
  if (hash.startsWith('#/read')) await page.evaluate(to => void (location.hash = to), hash);
  else await go(hash);
  expect(await barriers(page)).toEqual([]);
});
