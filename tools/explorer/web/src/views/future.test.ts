// No view reads the future: at a step, the sentence and each picture render the same as in the run that is cut off
// after that step, with their legends and accessible names, and so do the drawer's tabs. The pictures over time draw
// later steps on purpose, so they are compared with the future hidden, and without their canvas, which covers it.
// The drawer's verdict and its tab "Why it failed" judge the whole run, and the user's story lists its later
// entries. These may speak of later steps, and are not compared.
import {render} from 'svelte/server';
import {describe, expect, it, vi} from 'vitest';
import {coreInNode, textOf} from '../core/in_node';
import {kKinds} from '../core/protocol';
import {sampledSeeds} from '../core/samples';
import {MessageDiagram} from '../draw/diagram/message_diagram.svelte';
import {change} from '../model/changes';
import {Explorer, type Picture} from '../model/explorer.svelte';
import {flyingAt} from '../model/flights';
import {narrate} from '../model/narrator';
import {entryOf} from '../model/play/requests';
import {kSystems} from '../model/play/systems';
import {loadRun} from '../model/run';
import {simulate} from '../model/source';
import {picturesOf} from '../pages/run_pictures';
import Branch from '../ui/panel/Branch.svelte';
import Log from '../ui/panel/Log.svelte';
import Step from '../ui/panel/Step.svelte';
import Tree from '../ui/panel/Tree.svelte';
import Sentence from '../ui/Sentence.svelte';
import {familyOf} from '.';
import {choice} from './commit/chosen.svelte';
import type {Fields} from './family';
import {factsOf} from './picture/facts';

vi.hoisted(() => vi.stubGlobal('addEventListener', () => {})); // a picture listens to the window from its import on

const kThorough = !!process.env.ORDAIN_THOROUGH;
const kCuts = kThorough ? 10 : 4, kSeeds = kThorough ? sampledSeeds(3) : 1;
// The core narrates no details of a run with over 10,000 events, so its beginning would show more than the whole.
const kLongest = kThorough ? 9_500 : 3_000; // events
const kRuns = [
  'raft/leader_crash', 'paxos/swarm', 'paxos/red_and_blue', 'multi_paxos/leader_crash', 'two_phase_commit/coordinator_crash',
  'three_phase_commit/coordinator_crash', 'ring_store/join_and_leave', 'sharded_store/one_move', 'mapreduce/lost_worker', 'rdd/lost_partition',
  'ring_store/hinted_handoff', 'raft/swarm', 'pbft/view_change',
  ...(kThorough ? [
    'paxos/swarm_fast', 'paxos/swarm_cas', 'multi_paxos/swarm', 'two_phase_commit/swarm', 'two_phase_commit/replicated_sites',
    'three_phase_commit/swarm', 'three_phase_commit/partition', 'paxos_commit/swarm', 'ring_store/swarm_moves', 'ring_store/given_keys',
    'sharded_store/swarm_moves', 'sharded_store/groups', 'mapreduce/swarm', 'mapreduce/page_rank', 'rdd/swarm', 'rdd/iterations',
  ] : []),
];

async function open(scenario: string, seed: string | undefined, events: number) {
  const core = await coreInNode(), setting = `/limits/events=${events}`, plan = {scenario, seed, changes: [change(setting)]};
  const run = await loadRun(await simulate(core, {scenario, seed, settings: [setting]}));
  factsOf(run);
  await new Promise(loaded => setTimeout(loaded));
  return {core, plan, run};
}

// Draws until all that the views have asked of the core is there.
async function loaded<T>(draw: () => T): Promise<T> {
  for (let round = 0; round < 3; ++round) {
    draw();
    await new Promise(answered => setTimeout(answered));
  }
  return draw();
}
const tagsOf = ({body}: {body: string}) => body.replace(/<!--.*?-->/g, '').split(/(?=<)/);
const htmlOf = (explorer: Explorer, views: {name: string; view: Picture}[]) =>
  Object.fromEntries(views.map(({name, view}) => [name, tagsOf(render(view, {props: {explorer}}))]));
const picturesOfKinds = (explorer: Explorer, ...kinds: string[]) => picturesOf(explorer).filter(({kind}) => kinds.includes(kind));

// Returns the HTML of the sentence and of each picture of the moment, by its name.
const pageOf = (explorer: Explorer) =>
  htmlOf(explorer, [{name: 'sentence', view: Sentence}, ...picturesOfKinds(explorer, 'cluster', 'state')]);

// The same for the drawer's tabs and the pictures over time. A canvas has room for the rows of the whole run,
// and an event's emphasis depends on how frequent it is in the whole run.
function restOf(explorer: Explorer): {[name: string]: string[]} {
  const tabs = [{name: 'Events', view: Log}, {name: 'This step', view: Step}, {name: 'State', view: Tree}];
  return Object.fromEntries(Object.entries(htmlOf(explorer, [...tabs, ...picturesOfKinds(explorer, 'timeline', 'clients')]))
    .map(([name, tags]) => [name, tags.map(tag => tag.replace(/ style="[^"]*"|(?<=class="event) key/g, ''))]));
}

// Returns all that the page shows of the step. `crash` is the time of one that stands for a user's.
async function viewsAt({core, plan, run}: Awaited<ReturnType<typeof open>>, step: number, crash?: number) {
  const explorer = new Explorer(core, familyOf), {focus} = explorer;
  Object.assign(explorer, {readOnly: true, hidesFuture: true}).experiment.plan = plan;
  await focus.enter(run, 0);
  await focus.toStep(step);
  // A message's position depends on when it will arrive.
  Object.defineProperty(explorer, 'flying', {get: () => flyingAt(run, focus, []).map(flight => ({...flight, share: 0.75}))});
  // The core knows when a message is due, even if the run is cut off before that.
  const messages = run.flights.during(focus.time, step).map(event => ({event, due_ns: focus.time + event}));
  Object.defineProperties(explorer, {options: {value: {...explorer.options, messages}}, messages: {value: []}});
  // The tab "State" loads this in an effect, which does not run here.
  const {state} = (await run.source.at(step, true)).nodes.find(({node}) => node === explorer.subject)!;
  const {family, scene} = explorer, {at} = scene, action = crash === undefined ? undefined : {time: crash, text: ''};
  return loaded(() => ({
    page: pageOf(explorer),
    rest: restOf(explorer),
    state: tagsOf(render(Branch, {props: {value: state, before: undefined}})),
    panel: at.nodes.filter(({node}) => explorer.shown.includes(node)).map(node => family.facts(node, at)),
    whilePlaying: [narrate({...scene, playing: true}), narrate({...scene, playing: true, action})],
    at,
  }));
}

describe.each(kRuns)('%s', name => {
  it.each(Array.from({length: kSeeds}, (_, i) => i))('looks the same without its future, with seed %i', async i => {
    const seed = i ? String(i) : undefined, whole = await open(textOf(name), seed, kLongest), facts = factsOf(whole.run);
    // A failing run preselects a transaction, as a reader may.
    const failing = facts.find(({event}) => event === whole.run.opened.violations[0]?.event)?.fields as Fields | undefined;
    choice.txn = (failing?.txn as number | undefined) ?? null;
    // Views change at facts and faults, so the cuts are just after these.
    const faults = facts.filter(({kind}) => kind === 'crash').slice(0, kCuts >> 1);
    const spread = Array.from({length: kCuts}, (_, n) => facts[Math.floor((facts.length * (n + 0.5)) / kCuts)]);
    // And just before a message is dropped on its way.
    const {kind, pair, step: stepOf} = whole.run.columns;
    const drop = kind.findIndex((one, at) => kKinds[one] === 'drop' && stepOf[pair[at]] < stepOf[at] - 1);
    const doomed = drop < 0 ? [] : [{event: pair[drop]}];
    const pictures = new Set<string>(), history = await whole.run.source.history();
    for (const {event} of [...faults, ...spread, ...doomed]) {
      const cut = await open(textOf(name), seed, event + 1), step = cut.run.columns.step[event];
      expect(cut.run.opened.events).toBeLessThanOrEqual(whole.run.stepEvent[Math.min(step + 3, whole.run.lastStep + 1)] + 1);
      // Only the last step of the whole run shows a verdict.
      const verdict = whole.run.story.filter(({kind}) => kind === 'verdict' && step === whole.run.lastStep);
      // The cut itself is no event, and must not change for how long a lost message is drawn.
      Object.assign(cut.run, {story: [...cut.run.story.filter(({kind}) => kind !== 'verdict'), ...verdict]});
      Object.assign(cut.run.flights, {delay: whole.run.flights.delay});
      // Only the whole history is checked. If that has no verdict, the page claims none for its beginning.
      if (history?.verdict === 'unknown' || history?.verdict === 'not_judged') {
        const own = await cut.run.source.history();
        Object.assign(cut.run.source, {history: async () => own && {...own, verdict: history.verdict, reason: history.reason}});
      }
      const crash = facts.findLast(fact => fact.kind === 'crash' && fact.event <= event)?.time_ns;
      const views = await viewsAt(whole, step, crash);
      const expected = await viewsAt(cut, step, crash);
      // A run is offered this picture only if it has an operation.
      expected.rest.Clients ??= views.rest.Clients?.filter(tag => /No client operations yet|^<\/p>/.test(tag));
      expect.soft(views, `step ${step}`).toEqual(expected);
      pictures.add(JSON.stringify({...views.page, sentence: null, Cluster: null}));
      // Numbers for transactions, story words and nanoseconds are this long.
      const text = [Object.values({...views.page, States: []}), views.panel].flat(3).join('').replace(/ (d|style|transform|x|y)="[^"]*"/g, '');
      expect.soft(text.match(/.{0,30}((?<![\d.])\d{10}|undefined|NaN|Infinity)/g)).toBeNull();
    }
    choice.txn = null;
    expect(pictures.size, 'different pictures').toBeGreaterThan(1);
  });
});

// Which steps the message diagram folds depends on later ones, so it is compared unfolded.
it('draws the same messages, faults and requests in the message diagram as without its future', async () => {
  const scenario = textOf('raft/swarm'), whole = await open(scenario, '7', kLongest), {kind, pair, step: stepOf} = whole.run.columns;
  const drop = kind.findIndex((one, at) => kKinds[one] === 'drop' && stepOf[pair[at]] < stepOf[at] - 1);
  async function textsAt({core, run}: typeof whole, step: number): Promise<string[]> {
    const explorer = new Explorer(core, familyOf);
    explorer.diagram.unfolded = true;
    await explorer.focus.enter(run, 0);
    await explorer.focus.toStep(step);
    for (let event = 0; event < run.opened.events; ++event) await run.details.wait(event);
    const {shapes} = Object.assign(new MessageDiagram(explorer, (text, size) => text.length * size * 0.6), {width: 1e6, height: 600}).layout;
    // Whether a fact has a mark depends on how frequent it is in the whole run.
    const titled = shapes.filter(({title, attributes}) => title && /^(arrow|crash|restart|fault|request)/.test(String(attributes.class)));
    return titled.map(({title, attributes}) => `${attributes.class}: ${title}`).sort();
  }
  const step = stepOf[drop] - 1, before = await textsAt(whole, step);
  expect(before).toEqual(await textsAt(await open(scenario, '7', whole.run.stepEvent[step + 1]), step));
  const lost = (texts: string[]) => texts.filter(text => text.startsWith('arrow lost')).length;
  expect(lost(await textsAt(whole, step + 1))).toBeGreaterThan(lost(before));
});

it.each(kSystems)('says of nothing that it goes on once $title is idle after a request', async ({system}) => {
  const explorer = new Explorer(await coreInNode(), familyOf), {player, experiment} = explorer;
  await explorer.open({scenario: textOf(`playgrounds/${system}`), changes: []});
  await player.skip(5e8);
  const [action] = experiment.offer.actions, kGoesOn = /.{0,40}\b(awaiting|wait(s|ed|ing)|running|pending|uncertain|blocked|(?<!be )lost)\b.{0,20}/gi;
  const text = async () => Object.values({...await loaded(() => pageOf(explorer)), States: []}).flat().join('')
    .replace(/<[^>]*?aria-label="([^"]*)"[^>]*>|<[^>]*>/g, ' $1 ');
  await explorer.editor.act(entryOf(action, action.arguments.map(({example}) => example)));
  await player.skip(5e6);
  expect(await text()).toMatch(kGoesOn);
  await player.skip(2e9);
  expect((await text()).match(kGoesOn)).toBeNull();
});
