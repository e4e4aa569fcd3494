// The core's statements against recounts from the trace, and the pictures that draw them.
import type {Component} from 'svelte';
import {render} from 'svelte/server';
import {expect, it} from 'vitest';
import {coreInNode, runOf, textOf} from '../core/in_node';
import type {At, TraceEvent} from '../core/protocol';
import {sampledSeeds} from '../core/samples';
import Board from '../ui/board/Board.svelte';
import {phaseAt, transactionsOf} from '../views/commit/transactions';
import type {Fields} from './family';
import {factsOf} from '../views/picture/facts';
import {ownedAt, shardsOf} from '../views/shards/shards';
import {familyOf} from '../views';
import {isBlocked, loadCuts} from './cuts';
import {Explorer} from './explorer.svelte';
import {keyName, useStoryWords} from './key_names';
import {inSentence, sentence} from './story';
import {statementsOf} from './truth';

const kSeeds = process.env.ORDAIN_THOROUGH ? sampledSeeds(20) : 1;
const fieldsOf = ({fields}: TraceEvent) => fields as Fields;

// Calls `check` at about 25 of each run's facts and faults, with all of them until that step.
async function along(scenario: string, check: (at: At, past: TraceEvent[], servers: string[], start: At) => void) {
  for (let seed = 1; seed <= kSeeds; ++seed) {
    const run = await runOf(scenario, [`/seed=${seed}`, '/limits/events=8000']), start = await run.source.at(0);
    const events = await run.source.events(0, run.opened.events - 1, ['fact', 'crash', 'start', 'partition', 'hold']);
    for (const {step} of events.filter(({kind}, i) => kind === 'partition' || i % Math.ceil(events.length / 25) === 0))
      check(await run.source.at(step), events.filter(event => event.step <= step), run.servers, start);
  }
}

it('a value is chosen in the ballots in which a majority has accepted it', async () => {
  let chosen = 0;
  await along('paxos/lost_messages', (at, past, servers) => {
    const votes = past.filter(({fact}) => fact === 'accepted'), name = (f: Fields) => `${f.round}.${f.proposer}=${f.value}`;
    const voters = (ballot: string) => new Set(votes.filter(vote => name(fieldsOf(vote)) === ballot).map(({node}) => node)).size;
    const expected = new Set(votes.map(vote => name(fieldsOf(vote))).filter(ballot => voters(ballot) > servers.length / 2));
    expect(new Set(statementsOf(at, 'chosen_value').map(({fields}) => name(fields!)))).toEqual(expected);
    chosen += expected.size;
  });
  expect(chosen).toBeGreaterThan(0);
});

it('a slot is chosen once a majority has accepted it in one ballot', async () => {
  let chosen = 0;
  await along('multi_paxos/gap_filling', (at, past, servers) => {
    const voters = new Map<string, Set<string>>(), expected = new Set<number>();
    for (const vote of past.filter(({fact}) => fact === 'accepted')) {
      const {slot, round, proposer} = fieldsOf(vote), id = `${slot}/${round}/${proposer}`;
      voters.set(id, (voters.get(id) ?? new Set<string>()).add(vote.node!));
      if (voters.get(id)!.size > servers.length / 2) expected.add(Number(slot));
    }
    const prefix = Array.from({length: Number(statementsOf(at, 'committed_prefix')[0]?.fields!.index ?? 0)}, (_, i) => i + 1);
    expect(new Set([...prefix, ...statementsOf(at, 'chosen_slot').map(({fields}) => fields!.slot)])).toEqual(expected);
    chosen += expected.size;
  });
  expect(chosen).toBeGreaterThan(0);
});

it('Raft: roles are those of the running servers, and no server knows of more commits than the core', async () => {
  let committed = 0;
  await along('raft/leader_crash', (at, _past, servers) => {
    const states = at.nodes.filter(({node, up}) => up && servers.includes(node)).map(({node, state}): Fields => ({...state as Fields, node}));
    expect(statementsOf(at, 'role').map(({node, text, leads = false}) => [node, text, leads]).sort())
      .toEqual(states.map(({node, role}) => [node, role, role === 'leader']));
    const index = Number(statementsOf(at, 'committed_prefix')[0]?.fields!.index ?? 0);
    expect(index).toBeLessThanOrEqual(Math.max(committed, ...states.map(({commit_index}) => Number(commit_index))));
    if (states.length === servers.length) expect(index).toBeGreaterThanOrEqual(Math.min(...states.map(({commit_index}) => Number(commit_index))));
    committed = Math.max(committed, index);
  });
  expect(committed).toBeGreaterThan(0);
});

it.each(['two_phase_commit/coordinator_crash', 'two_phase_commit/swarm', 'three_phase_commit/swarm_quorum'])(
  '%s: the strips and the core agree on who is blocked, and no site that is down is', async scenario => {
    await along(scenario, (at, past) => {
      const drawn = transactionsOf(past, Infinity, () => false).all
        .flatMap(txn => txn.parts.filter(part => phaseAt(part, at.time_ns) === 'blocked').map(({site}) => `${site} ${txn.id}`));
      const stated = statementsOf(at, 'blocked');
      expect(stated.map(({node, fields}) => `${node} ${fields!.subject}`).sort()).toEqual(drawn.sort());
      expect(at.nodes.filter(({node, up}) => !up && stated.some(one => one.node === node))).toEqual([]);
    });
  });

it('the shard map and the core agree on the owner of each key', async () => {
  await along('sharded_store/always_moving', (at, past, _servers, start) => {
    const drawn = shardsOf(past, start, Infinity).keys.map(serving => serving.at(-1)!.owner);
    expect(drawn.map((_, key) => ownedAt(at).filter(({first, end}) => first <= key && key < end).map(({owner}) => owner)))
      .toEqual(drawn.map(owner => (owner ? [owner] : [])));
  });
});

it('the sides are the connected sets of servers', async () => {
  let split = 0;
  await along('raft/swarm', ({cuts, reach}, _past, servers) => {
    const links = (a: string) => servers.filter(b => a !== b && !(isBlocked(cuts, a, b) && isBlocked(cuts, b, a)));
    const sideOf = (a: string) => servers.reduce(side => servers.filter(b => side.includes(b) || links(b).some(c => side.includes(c))), [a]);
    const sides = [...new Set(servers.map(a => sideOf(a).join()))];
    expect(reach.sides.map(side => side.join())).toEqual(sides.length > 1 ? sides : []);
    expect(reach.isolated).toEqual(servers.length > 1 ? servers.filter(a => !links(a).length) : []);
    split += reach.sides.length;
  });
  expect(split).toBeGreaterThan(0);
});

// Opens the playground with these events, and returns the text of its pictures at the end.
async function played(system: string, changes: object, time = Infinity) {
  const explorer = new Explorer(await coreInNode(), familyOf);
  const scenario = JSON.stringify({...JSON.parse(textOf(`playgrounds/${system}`)), network: {delay: '10ms'}, seed: 1, ...changes});
  await explorer.experiment.open({scenario, changes: []});
  expect(explorer.experiment.failed).toBeNull();
  await explorer.focus.enter(explorer.experiment.run!, time);
  factsOf(explorer.focus.run!);
  await new Promise(loaded => setTimeout(loaded));
  const html = (view?: Component<{explorer: Explorer}>) => (view ? render(view, {props: {explorer}}).body.replace(/<!--.*?-->/g, '') : '');
  return {explorer, cluster: html(Board), picture: html(explorer.family.pictures?.[0].view)};
}

it('draws equal halves as two sides, and calls only a server without any link isolated', async () => {
  const split = (...groups: string[][]) => played('raft', {nodes: 4, duration: '50ms', events: [{at: '10ms', partition: {groups}}]});
  const halves = await split(['n1', 'n2'], ['n3', 'n4']);
  expect(halves.cluster).toContain('n1 n2 | n3 n4');
  expect(halves.cluster).not.toContain('isolated');
  expect((await loadCuts(halves.explorer.focus.run!))[0].apart).toEqual([['n1', 'n2'], ['n3', 'n4']]);
  expect((await split(['n1'], ['n2'], ['n3'], ['n4'])).cluster.match(/aria-label="n\d[^"]*isolated/g)).toHaveLength(4);
});

it('names the sides within one group, whose servers still reach the other groups', async () => {
  const run = await runOf('groups/multi_raft', ['/duration=20ms', '/faults=[{"at": "10ms", "partition": {"groups": [["shard1.n1"], ["shard1.n2", "shard1.n3"]]}}]']);
  expect((await run.source.at(run.stepAt(15e6))).reach).toEqual({sides: [['shard1.n1'], ['shard1.n2', 'shard1.n3']], isolated: []});
});

it('counts a side’s majority within its own group', async () => {
  const faults = ['shard1', 'shard2'].map(group => ({at: '10ms', partition: {groups: [[`${group}.n1`], [`${group}.n2`, `${group}.n3`]]}}));
  const run = await runOf('groups/multi_raft', ['/duration=20ms', `/faults=${JSON.stringify(faults)}`]);
  expect((await loadCuts(run))[0].apart).toEqual([['shard1.n1'], ['shard2.n1']]);
});

it('calls a value chosen before any node has learned it, and keeps the case of the user’s words', async () => {
  const events = [{at: '1ms', propose: 'red', to: 'n1'}, {at: '31ms', drop: 'n1>n3#2'}, {at: '31ms', drop: 'n1>n2#3'}];
  expect((await played('paxos', {nodes: 3, duration: '45ms', events})).picture).toContain('red is chosen, not yet learned');
  expect(['red is chosen', 'redo it'].map(sentence)).toEqual(['red is chosen', 'Redo it']);
  expect(inSentence('Learned B')).toBe('learned B');
  expect((await played('paxos', {nodes: 3, duration: '200ms', events: events.slice(0, 1)})).picture).toContain('red is chosen<');
  useStoryWords();
});

it('says that 3PC aborted without blocking while its coordinator is still down', async () => {
  const events = [
    {at: '10ms', transaction: {write: {k1: 1, k2: 2, k3: 3}}, to: 'n1'}, {when: {fact: 'votes_requested'}, after: '15ms', crash: 'n1', for: '2s'},
  ];
  const {picture} = await played('three_phase_commit', {nodes: 4, duration: '3s', events, playground: undefined, liveness: false}, 1.5e9);
  expect(picture).toMatch(/Aborted after \d+ ms/);
  expect(picture).not.toMatch(/blocked/i);
});

it('counts the servers that store the ring’s keys', async () => {
  expect((await played('ring_store', {duration: '300ms', events: [{at: '10ms', put: {x: 1}}]})).picture).toContain('1 key on 2 servers');
});

it('gives names and units to the numbers in a state', async () => {
  const run = await runOf('two_phase_commit/blocked'), step = run.stepAt(run.end / 2);
  const text = async (asText: boolean) => JSON.stringify((await run.source.at(step, asText)).nodes.map(({state}) => state));
  expect(await text(false)).toMatch(/\d{8}/);
  expect(await text(true)).not.toMatch(/\d{8}/);
  expect(keyName(2 ** 40 + 8)).toBe('liveness key');
});
