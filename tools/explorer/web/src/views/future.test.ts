// No view reads the future: at a step, each renders the same as in the run that is cut off after that step.
// Pictures over time (`Family.lanes`, the timeline, the clients' history) draw the whole run, and are exempt.
// So are the messages in flight, the list of next events, and the choice of the leading sentence.
import type {Component} from 'svelte';
import {render} from 'svelte/server';
import {describe, expect, it} from 'vitest';
import {coreInNode, textOf} from '../core/in_node';
import {change} from '../model/changes';
import {Explorer} from '../model/explorer.svelte';
import {loadRun} from '../model/run';
import {simulate} from '../model/source';
import Cluster from '../ui/cluster/Cluster.svelte';
import {familyOf} from '.';
import {choice} from './commit/chosen.svelte';
import type {Fields} from './family';
import {factsOf} from './picture/facts';

const kThorough = !!process.env.ORDAIN_THOROUGH;
const kCuts = kThorough ? 10 : 4, kSeeds = kThorough ? 3 : 1, kLongest = kThorough ? 12_000 : 3_000; // events
const kRuns = [
  'raft/leader_crash', 'paxos/swarm', 'paxos/red_and_blue', 'multi_paxos/leader_crash', 'two_phase_commit/coordinator_crash',
  'three_phase_commit/coordinator_crash', 'ring_store/join_and_leave', 'sharded_store/one_move', 'mapreduce/lost_worker', 'rdd/lost_partition',
  'ring_store/hinted_handoff',
  ...(kThorough ? [
    'raft/swarm', 'paxos/swarm_fast', 'paxos/swarm_cas', 'multi_paxos/swarm', 'two_phase_commit/swarm', 'two_phase_commit/replicated_sites',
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

// Returns all that the page shows of the step, by the names of the views.
async function viewsAt({core, plan, run}: Awaited<ReturnType<typeof open>>, step: number) {
  const explorer = new Explorer(core, familyOf), {focus} = explorer;
  explorer.experiment.plan = plan;
  await focus.enter(run, 0);
  await focus.toStep(step);
  Object.defineProperty(explorer, 'flying', {value: []}); // a message's position depends on when it will arrive
  const {family} = explorer, at = focus.at!;
  const html = <Props extends {explorer: Explorer}>(view: Component<Props> | undefined, props: Props) =>
    view && render(view as Component<{explorer: Explorer}>, {props}).body.replace(/<!--.*?-->/g, '').split(/(?=<)/);
  const draw = () => ({
    cluster: html(Cluster, {explorer}),
    stage: html(family.stage, {explorer}),
    below: html(family.below, {explorer}),
    panel: at.nodes.filter(({node}) => explorer.shown.includes(node)).map(node => family.facts(node, at)),
    sentence: family.says?.(run, step),
  });
  draw(); // starts whatever the views load
  await new Promise(loaded => setTimeout(loaded));
  return {...draw(), at};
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
    const pictures = new Set<string>();
    for (const {event} of [...faults, ...spread]) {
      const cut = await open(textOf(name), seed, event + 1), step = cut.run.columns.step[event];
      expect(cut.run.opened.events).toBeLessThanOrEqual(whole.run.stepEvent[Math.min(step + 3, whole.run.lastStep + 1)] + 1);
      const views = await viewsAt(whole, step);
      expect.soft(views, `step ${step}`).toEqual(await viewsAt(cut, step));
      pictures.add(JSON.stringify([views.stage, views.below]));
      // Numbers for transactions, story words and nanoseconds are this long.
      const text = [views.cluster, views.stage, views.below, views.panel].flat(3).join('').replace(/ (d|style|transform|x|y)="[^"]*"/g, '');
      expect.soft(text.match(/.{0,30}((?<![\d.])\d{10}|undefined|NaN|Infinity)/g)).toBeNull();
    }
    choice.txn = null;
    expect(pictures.size, 'different pictures').toBeGreaterThan(1);
  });
});
