// How a playground starts: its first button, and its clock.
import {afterEach, expect, it, vi} from 'vitest';
import {coreInNode, textOf} from '../../core/in_node';
import {familyOf} from '../../views';
import {Explorer} from '../explorer.svelte';
import {requestWords} from '../replies';
import {firstAction, suggested} from './requests';

afterEach(() => vi.unstubAllGlobals());

async function open(system: string) {
  const explorer = new Explorer(await coreInNode(), familyOf);
  expect(await explorer.open({scenario: textOf(`playgrounds/${system}`), changes: []})).toBe(true);
  return explorer;
}
async function start(system: string) {
  const explorer = await open(system), {label, entries} = firstAction(explorer.experiment.offer, system)!;
  expect(await explorer.editor.actInTurn(entries)).toBe(true);
  return {explorer, label};
}

it.each([
  ['raft', 'Put x = 1', 'put x = 1 → ok'], ['multi_paxos', 'Put x = 1', 'put x = 1 → ok'], ['pbft', 'Put x = 1', 'put x = 1 → ok'],
  ['paxos', 'Propose A', 'propose A → A'], ['sharded_store', 'Put x = 1', 'put x = 1 → ok'], ['ring_store', 'Put 5 keys', 'put b = 5 → ok'],
  ['two_phase_commit', 'Transaction: write x = 1, y = 2', 'transaction: write x = 1, y = 2 → committed'],
  ['three_phase_commit', 'Transaction: write x = 1, y = 2', 'transaction: write x = 1, y = 2 → committed'],
  ['mapreduce', 'Submit word count', 'submit word count → to = 4, be = 2, dream = 1'], ['rdd', 'Submit words.count()', 'submit words.count() → count = 14'],
])('offers %s the button "%s", whose request is still to be seen', async (system, wanted, outcome) => {
  const {explorer: {focus, player}, label} = await start(system);
  expect(label).toBe(wanted);
  expect(focus.at!.requests!.map(({result}) => result)).toEqual([undefined]);
  await player.skip(1e9);
  const {request, result} = requestWords(focus.at!, focus.at!.requests![0]);
  expect(`${request} → ${result}`.replaceAll('\u00a0', ' ')).toContain(outcome);
});

it.each(['raft', 'multi_paxos'])('sends the first request of %s once there is a leader', async system => {
  expect((await start(system)).explorer.focus.at!.truth.filter(({leads}) => leads)).toHaveLength(1);
});

it('sends the first request at the shown time after a rewind', async () => {
  const {experiment, editor, player, focus} = await open('paxos');
  await player.skip(3e9);
  await focus.toTime(1e9);
  await editor.actInTurn(firstAction(experiment.offer, 'paxos')!.entries);
  expect([experiment.story.map(line => line.at_ns), focus.end]).toEqual([[1e9], 1e9]);
});

it('puts five different keys on the ring, and undoes them at once', async () => {
  const {explorer: {experiment, editor}} = await start('ring_store');
  expect(experiment.story.flatMap(({entry}) => Object.keys(entry.put!))).toEqual([...'xyzab']);
  await editor.undo();
  expect(experiment.story).toEqual([]);
});

it('suggests B after A, and writes a missing value in words', async () => {
  const {experiment: {offer}} = await open('paxos'), {editor, player, focus} = await open('pbft');
  expect(suggested(offer.actions[0], 1, offer, 'paxos')).toEqual(['B']);
  await editor.act({get: 'my_key'});
  await player.skip(1e9);
  expect(requestWords(focus.at!, focus.at!.requests![0])).toMatchObject({request: 'get my_key', result: 'no value'});
});

// Runs the clock on frames of 50 ms, and returns how many seconds they add up to.
async function playUntil({player}: Explorer, isDone: () => boolean): Promise<number> {
  let frames = 0;
  const began = performance.now();
  vi.stubGlobal('document', {querySelector: () => null});
  await new Promise<void>(resolve => {
    vi.stubGlobal('requestAnimationFrame', (show: (now: number) => void) => (isDone() ? resolve() : show(began + 50 * ++frames)));
    player.toggle();
  });
  await player.stop();
  return frames / 20;
}

it.each(['raft', 'multi_paxos'])('has a leader of %s within three seconds, and then runs at the stated speed', async system => {
  const explorer = await open(system), {focus, player} = explorer;
  expect(await playUntil(explorer, () => focus.at!.truth.some(({leads}) => leads))).toBeLessThan(3);
  for (const slowdown of [player.slowdown, 1]) {
    const until = focus.time + 2e9 / (player.chosenSlowdown = slowdown);
    expect(await playUntil(explorer, () => focus.time >= until)).toBeCloseTo(2, 0);
  }
});
