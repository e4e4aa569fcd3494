// A released link to a lesson keeps the run and the question to which its step, changes and answers refer.
import {createHash} from 'node:crypto';
import {readdirSync, readFileSync} from 'node:fs';
import {afterEach, expect, it, vi} from 'vitest';
import {coreInNode} from '../core/in_node';
import type {LessonQuestion} from '../core/protocol';
import {familyOf} from '../views';
import {kEngine, readAddress} from './address';
import {Explorer} from './explorer.svelte';
import {loadTexts, Reading} from './lesson.svelte';
import {writeLessonState} from './lesson_attempts';
import {stateOfLink} from './lesson_versions';
import type {Library} from './library';
import {migrateProgress, ownState, progress, rememberWork} from './progress';
import {lessonsOf} from './shelf';

const kRoot = new URL('../../../../../', import.meta.url);
const read = (file: string) => readFileSync(new URL(file, kRoot), 'utf8');
const library = {text: async (file: string) => read(`scenarios/${file}`)} as Library;
const stateOf = (address: string, from = library) => stateOfLink(readAddress(address).about, from);
const linkTo = (name: string, rest: string, engine = '0.13') =>
  `#/lesson?file=lessons/${name}&${rest}${engine === '0.11' ? '' : `&engine=${engine}`}`;
const released = read('tests/compat/lesson_parts.txt').split('\n').filter(line => /^\d/.test(line)).map(line => line.split(' '));
afterEach(() => void vi.unstubAllGlobals());

function hashOf({kind, options, violates, most, may}: LessonQuestion): string {
  return createHash('sha256').update(JSON.stringify([kind, options, violates, most, may.map(one => one.pointer)])).digest('hex').slice(0, 4);
}
const known = new Map<string, string[]>();
async function partsOf(file: string): Promise<string[]> {
  if (known.has(file)) return known.get(file)!;
  const core = await coreInNode(), {runs, parts, links} = await core.ask({do: 'lesson', ...await loadTexts(library, file, core)});
  const digests: string[] = [];
  for (const {scenario, seed} of runs) digests.push((await core.ask({do: 'open', scenario, seed, settings: []})).digest.slice(0, 8));
  known.set(file, links.map(i => parts[i]).map(({run, question}) => digests[run] + (question ? `/${hashOf(question)}` : '')));
  return known.get(file)!;
}

it.each(released)('a link of %s to %s keeps the run and the question of each part', async (engine, name, ...parts) => {
  const {file} = await stateOf(linkTo(name, 'part=1&step=3', engine));
  expect((await partsOf(file)).slice(0, parts.length)).toEqual(parts);
});

it('has the parts of each release since 0.11', async () => {
  const isNew = (engine: string) => engine.localeCompare('0.11', 'en', {numeric: true}) >= 0 && !released.some(([one]) => one === engine);
  const missing: string[] = [];
  for (const engine of readdirSync(new URL('tests/released', kRoot)).filter(isNew))
    for (const {file} of await lessonsOf(library)) missing.push([engine, file.replace('lessons/', ''), ...await partsOf(file)].join(' '));
  expect(missing.join('\n')).toBe('');
});

it.each([
  ['part=4', '0.13', 'lessons'], ['part=4&present=1', '0.11', 'lessons'], ['part=4&answer4=1&step=9', kEngine, 'lessons'],
  ['part=4&step=0', '0.13', 'until_0_13'], ['part=1&answer4=1', '0.12', 'until_0_13'], ['set2=/nodes=3', '0.11', 'until_0_13'],
])('a link with %s of engine %s opens the folder %s', async (rest, engine, folder) => {
  expect((await stateOf(linkTo('election.md', rest, engine))).file).toBe(`${folder}/election.md`);
});

it('a folder without earlier versions, such as a teacher’s copy, opens its own lesson', async () => {
  const copy = {text: (file: string) => (file.startsWith('lessons/') ? library.text(file) : Promise.reject(new Error(file)))} as Library;
  expect((await stateOf(linkTo('election.md', 'step=9'), copy)).file).toBe('lessons/election.md');
});

it('restores a removed option and a step, also from the link that is copied then', async () => {
  const state = await stateOf(linkTo('election.md', 'part=4&answer4=5&step=30'));
  const reading = await Reading.open(state, library, new Explorer(await coreInNode(), familyOf));
  expect(reading.results[3]?.grade?.why).toBeTruthy();
  expect(reading.explorer.focus.step).toBe(30);
  expect(await stateOf(writeLessonState(reading.state))).toEqual(state);
});

function saveInBrowser(address: string): void {
  let stored = JSON.stringify({'lessons/election.md': {part: 3, done: false, address}});
  vi.stubGlobal('localStorage', {getItem: () => stored, setItem: (_: string, text: string) => void (stored = text)});
}
const savedAddress = () => progress()['lessons/election.md'].address;
const answer = (part: number) => ({[part - 1]: {settings: [], answer: 1}});

it('saved answers stay with their version, until the reader answers in the current one', async () => {
  saveInBrowser(linkTo('election.md', 'part=4&answer4=5'));
  await migrateProgress('lessons/election.md', library);
  rememberWork({file: 'until_0_13/election.md', part: 5, attempts: answer(6)}, [7]);
  rememberWork({file: 'lessons/election.md', part: 1, attempts: {}}, [7]);
  expect(ownState({file: 'lessons/election.md', attempts: {}}, false)).toMatchObject({file: 'until_0_13/election.md', part: 5});
  expect(savedAddress()).toContain('file=until_0_13/election.md&part=6&answer4=5&answer6=1&');
  rememberWork({file: 'lessons/election.md', part: 5, attempts: answer(6)}, [7]);
  expect(savedAddress()).toContain('file=lessons/election.md&part=6&answer6=1&');
  expect(progress()['until_0_13/election.md'].address).toContain('answer4=5');
});

it('an earlier version neither changes nor uses the progress in the current one', async () => {
  const address = linkTo('election.md', 'part=4&answer4=2', kEngine);
  saveInBrowser(address);
  rememberWork({file: 'until_0_13/election.md', part: 5, attempts: answer(6)}, []);
  expect(progress()['lessons/election.md']).toEqual({part: 3, done: false, address});
  expect(ownState({file: 'until_0_13/election.md', part: 7, attempts: {}}, false)?.attempts).toEqual(answer(6));
});

it('a tab with older answers undoes nothing that another has saved', () => {
  saveInBrowser(linkTo('election.md', 'part=4&answer4=2', kEngine));
  rememberWork({file: 'lessons/election.md', part: 5, attempts: answer(6)}, [7]);
  rememberWork({file: 'lessons/election.md', part: 7, attempts: answer(8)}, [5]);
  expect(progress()['lessons/election.md']).toMatchObject({done: true, address: expect.stringContaining('answer4=2&answer6=1&answer8=1')});
});
