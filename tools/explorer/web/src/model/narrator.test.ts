// The large sentence in each playground and in runs with random faults, one second after the user's action.
import {describe, expect, it} from 'vitest';
import {coreInNode, textOf} from '../core/in_node';
import {familyOf} from '../views';
import {Explorer} from './explorer.svelte';
import {partition} from './faults';
import {narrate} from './narrator';
import {lieEntry} from './play/lie';
import {entryOf} from './play/requests';

const kSecond = 1e9, kMs = 1e6;

async function open(name: string, seed?: string): Promise<Explorer> {
  const explorer = new Explorer(await coreInNode(), familyOf);
  explorer.editor.lastingFaults = true;
  expect(await explorer.open({scenario: textOf(name), seed, changes: []})).toBe(true);
  return explorer;
}
// The sentence asks the core for states, then for facts.
async function read(explorer: Explorer): Promise<string> {
  for (let round = 0; round < 3; ++round) {
    narrate(explorer.scene);
    await new Promise(loaded => setTimeout(loaded));
  }
  const {text, why = ''} = narrate(explorer.scene);
  return `${text} // ${why}`.replaceAll('\u00a0', ' ');
}
async function request(explorer: Explorer, to?: string): Promise<void> {
  const [action] = explorer.experiment.offer.actions;
  expect(await explorer.editor.act(entryOf(action, action.arguments.map(({example}) => example), to))).toBe(true);
}
const isolation = ({focus}: Explorer, node: string) => partition([node], focus.run!.servers.filter(other => other !== node));

// The fault hits `victim`, or else the leader, `after` ms after a request. In `fault`, # is the fault's wording.
const kCases = [
  {system: 'raft', after: 5, fault: /At 0.506 s, the leader #\. Then n\d is elected leader of term 2/},
  {system: 'multi_paxos', after: 5, fault: /At 0.506 s, the leader #\. Then n\d becomes leader of ballot 2/},
  {system: 'paxos', victim: 'n1', after: 5, fault: /^c1 receives the reply from n2: \w+ \/\/ At 0.506 s, #\./},
  {system: 'two_phase_commit', victim: 'n3', to: 'n3', after: 45, fault: /At 0.546 s, the coordinator #\..* n1 and n2 have been blocked for 805 ms/},
  {system: 'three_phase_commit', victim: 'n3', to: 'n3', after: 45, fault: /^n\d decides to abort t1.* At 0.546 s, the coordinator #\./},
  {system: 'ring_store', victim: 'n2', after: 5, fault: /^n[13] suspects n2 \/\/ .*At 0.506 s, #\..* c1 has waited/},
  {system: 'sharded_store', victim: 'n2', after: 5, fault: /^(# \/\/ c1 has waited 1.00 s|c1 receives the reply from n2: ok \/\/ At 0.506 s, #\.)/},
  {system: 'mapreduce', victim: 'n2', after: 80, fault: /At 0.581 s, #\. Then n1 marks worker n2 as failed/},
  {system: 'rdd', victim: 'n2', after: 80, fault: /At 0.581 s, #\. Then n1 loses executor n2/},
  {system: 'pbft', after: 5, fault: /At 0.506 s, the primary #\. Then n2 is the primary of view 1/},
];

describe.each(kCases)('the playground of $system', ({system, victim, to, after, fault}) => {
  async function requested(): Promise<Explorer> {
    const explorer = await open(`playgrounds/${system}`);
    await explorer.player.skip(kSecond / 2);
    expect(await read(explorer)).toContain(explorer.focus.run!.opened.about);
    await request(explorer, to);
    return explorer;
  }
  it('says what to try, and then what became of a request', async () => {
    const explorer = await requested();
    await explorer.player.skip(kSecond);
    expect(await read(explorer)).toMatch(/^c1 receives the reply/);
  });
  it.each(['crashes', 'is isolated'])('names the consequence when a server %s', async what => {
    const explorer = await requested(), node = victim ?? explorer.focus.at!.truth.find(({leads}) => leads)!.node!;
    await explorer.player.skip(after * kMs);
    await explorer.editor.act(what === 'crashes' ? {crash: node} : isolation(explorer, node));
    expect(await read(explorer)).toMatch(new RegExp(`^(The \\w+ )?${node} ${what} //`));
    await explorer.player.skip(kSecond);
    expect(await read(explorer)).toMatch(new RegExp(fault.source.replaceAll('#', `${node} ${what}`)));
  });
});

it('says who leads after each fault of Raft', async () => {
  const explorer = await open('playgrounds/raft'), {editor, player} = explorer;
  await player.skip(kSecond);
  await editor.act({crash: 'n3'});
  await player.skip(kSecond);
  expect(await read(explorer)).toBe('n3 crashes // ');
  await editor.act(isolation(explorer, 'n5'));
  await player.skip(kSecond);
  expect(await read(explorer)).toMatch(/Then n\d is elected leader.* n\d and n5 each act as leader\./);
  await editor.act({heal: 'all'});
  await player.skip(kSecond);
  await editor.act({crash: explorer.focus.at!.truth.find(({leads}) => leads)!.node!});
  await player.skip(50 * kMs);
  expect(await read(explorer)).toMatch(/^The leader n\d crashes \/\/ There is no leader\. n3 is down\./);
});

it.each([
  ['raft/swarm', 'n5', 2, /At 2.000 s, the leader n5 crashes\. Then n4 is elected leader of term 4/],
  ['two_phase_commit/swarm', 'n1', 1, /At 1.000 s, n1 crashes\. Then n\d times out waiting for n1 /],
  ['mapreduce/swarm', 'n1', 0.5, /At 0.500 s, the master n1 crashes\..* There is no master\./],
  ['mapreduce/swarm', 'n2', 0.5, /At 0.500 s, n2 crashes\. Then n1 marks worker n2 as failed; 2 completed map tasks are lost/],
])('answers "what if it crashed here?" amid the random faults of %s, for %s', async (name, node, seconds, expected) => {
  const explorer = await open(name, '7');
  await explorer.focus.toTime(seconds * kSecond);
  await explorer.editor.act({crash: node});
  await explorer.focus.toTime((seconds + 1) * kSecond);
  expect(await read(explorer)).toMatch(expected);
});

it('says what a step has delivered or lost, if it has no fact', async () => {
  const explorer = await open('playgrounds/two_phase_commit'), {focus} = explorer;
  const stepAt = async (ms: number) => (await focus.toStep(focus.run!.stepAt(ms * kMs)), read(explorer));
  await request(explorer, 'n3');
  await explorer.player.skip(45 * kMs);
  await explorer.editor.act({crash: 'n3'});
  await explorer.player.skip(20 * kMs);
  expect(await stepAt(11)).toMatch(/^c1 sends n3 its transaction.* \/\/ At 0.011 s, n3 receives \w+ from c1\./);
  expect(await stepAt(51)).toMatch(/n3 crashes \/\/ At 0.051 s, VoteCast from n1 and n2 to n3 is lost\./);
});

it('names the rejection of a message that the user has forged', async () => {
  const explorer = await open('playgrounds/pbft');
  await explorer.editor.act({byzantine: 'n1'});
  await request(explorer);
  await explorer.player.skip(15 * kMs);
  await explorer.lookAround();
  const message = explorer.options.messages.find(({from, to}) => from === 'n1' && to === 'n2')!;
  expect(await explorer.editor.act(lieEntry(message, {'request.command.value': '2'})!)).toBe(true);
  expect(await read(explorer)).not.toContain('rejects');
  for (const wait of [10 * kMs, kSecond]) {
    await explorer.player.skip(wait);
    expect(await read(explorer)).toContain('n2 rejects a forged PrePrepare from n1');
  }
});

it('names all matching replies after the primary has crashed', async () => {
  const explorer = await open('playgrounds/pbft');
  await request(explorer);
  await explorer.player.skip(25 * kMs);
  await explorer.editor.act({crash: 'n1'});
  await explorer.player.skip(kSecond);
  expect(await read(explorer)).toMatch(/the reply from n\d and n\d: ok/);
});

it('says what holds after several actions at one instant', async () => {
  const explorer = await open('playgrounds/raft'), {editor, player} = explorer;
  await player.skip(kSecond);
  await editor.act(isolation(explorer, 'n5'));
  await editor.act({heal: 'all'});
  await player.skip(2 * kSecond);
  expect(await read(explorer)).toMatch(/^All partitions heal(?!.*isolated)/);
  for (const [what, node] of [['crash', 'n1'], ['crash', 'n2'], ['restart', 'n1']]) await editor.act({[what]: node});
  expect(await read(explorer)).toMatch(/^(?!.*n1 (and n2 )?crash).*n2 (crashes|is down)/);
  await editor.act({crash: 'n1'});
  expect(await read(explorer)).toMatch(/^n1 and n2 crash(?!.*restarts)/);
});

it('opens a failure of liveness with its violation', async () => {
  const explorer = await open('mutants/two_phase_commit/no_resolution');
  expect(narrate(explorer.scene).violated).toMatch(/Termination/);
});
