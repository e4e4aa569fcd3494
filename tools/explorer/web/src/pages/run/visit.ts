// Opens what an address names: a scenario, a system's playground, a lesson's challenge, or a story in the link.
import {startCore} from '../../core/client';
import type {Core} from '../../core/questions';
import {engineOf, pack, type Place, readPlace, unpack, writePlace} from '../../model/address';
import {type Challenge, loadChallenge} from '../../model/challenge';
import type {Plan} from '../../model/experiment.svelte';
import type {Explorer} from '../../model/explorer.svelte';
import {fileOfLink} from '../../model/lesson_versions';
import type {Library} from '../../model/library';
import {plansOfLink} from '../../model/links';
import {playgroundFile} from '../../model/play/systems';

export interface Visit {
  explorer: Explorer;
  lesson?: string; // the file of the challenge
  challenge?: Challenge;
  other?: Place; // another run that the address may mean
  text?: string; // packed, of a page with one run: no other explorer has its file
}
const kFirstScenario = 'raft/leader_crash.json', kFirstSystem = 'raft';

export function addressOf({explorer, lesson, text}: Visit): string {
  const {place} = explorer, own = text && !place.text ? {scenario: undefined, text} : {};
  return writePlace({lesson, ...place, ...own}, explorer.isPlayground ? 'play' : 'run');
}

async function playgroundOf(system: string, library: Library, core: Core): Promise<string> {
  const read = (name: string) => library.entries.some(({file}) => file === playgroundFile(name)) && library.text(playgroundFile(name));
  const own = read(system);
  if (own) return own;
  const {scenario} = await core.ask({do: 'playground', protocol: system});
  return read(JSON.parse(scenario).protocol) || scenario; // "2pc" is a system's name for a protocol
}
// A playground's links carry its text, so that they keep their runs when its file changes.
const planOfText = async (scenario: string): Promise<Plan> => ({scenario, packed: await pack(scenario), changes: []});

// Throws what the core or the library refuses. `page` is the address's word, "run" or "play".
export async function visit(explorer: Explorer, page: string, asked: URLSearchParams, library: Library): Promise<Visit> {
  const {experiment, editor, focus} = explorer, place = readPlace(asked), {onlyRun} = library;
  const text = onlyRun && await pack(onlyRun.text);
  if (onlyRun && place.text === text) Object.assign(place, {scenario: onlyRun.file, text: undefined});
  const {seed, changes, text: packed, step} = place;
  // The actions in a link continue the opening of its own version of the challenge.
  const lesson = place.lesson && packed ? await fileOfLink(place.lesson, asked, library) : place.lesson;
  const out: Visit = {explorer, lesson, text};
  const open = async (plan: Plan) => {
    if (!(await explorer.open(plan, step))) throw experiment.failed;
  };
  editor.lastingFaults = true;
  experiment.needsBuild = !!library.program;
  if (lesson) {
    out.challenge = await loadChallenge(library, lesson, experiment.core);
    await open(await planOfText(out.challenge.scenario));
    editor.opening = {entries: experiment.story.length, time: focus.end};
  }
  if (packed || place.scenario !== undefined || page !== 'play') {
    const file = place.scenario ?? (packed ? undefined : kFirstScenario), scenario = await (packed ? unpack(packed) : library.text(file!));
    const [meant, second] = await plansOfLink({file, packed, scenario, seed, changes}, {engine: engineOf(asked), step}, library, startCore);
    out.other = second && {...place, scenario: second.file, changes: second.changes};
    await open(meant);
    if (page === 'play' && step === undefined) await focus.toTime(focus.end);
  } else if (!lesson) {
    const system = asked.get('system'), own = !system && library.program?.playground;
    await open({...await planOfText(own || await playgroundOf(system ?? kFirstSystem, library, experiment.core)), seed, changes});
    if (!matchMedia('(prefers-reduced-motion: reduce)').matches) explorer.player.toggle();
  }
  await explorer.restore({...place, view: place.view ?? (place.clocks && 'Messages')});
  return out;
}
