// The large sentence in each playground and in runs with random faults, one second after the user's action.
import {describe, expect, it} from 'vitest';
import {coreInNode, textOf} from '../core/in_node';
import {familyOf} from '../views';
import {causalPast} from './episode';
import {Explorer} from './explorer.svelte';
import {partition} from './faults';
import {leading} from './leading';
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
    leading(explorer.scene);
    await new Promise(loaded => setTimeout(loaded));
  }
  const {text, why = ''} = leading(explorer.scene);
  return `${text} // ${why}`.replaceAll('\u00a0', ' ');
}
async function request(explorer: Explorer, to?: string): Promise<void> {
  const [action] = explorer.experiment.offer.actions;
  expect(await explorer.editor.act(entryOf(action, action.arguments.map(({example}) => example), to))).toBe(true);
}
const isolation = ({focus}: Explorer, node: string) => partition([node], focus.run!.servers.filter(other => other !== node));

// The fault hits `victim`, or else the leader, `after` ms after a request. In `fault`, # is the fault's wording.
const kCases = [
  {system: 'raft', after: 5, answer: /^c1: put x = 1 → ok.* \/\/ Before that, n\d commits entry 2/,
    fault: /^n\d is elected leader of term 2.* \/\/ At 0.506 s, the leader #\. Then n\d becomes a candidate/},
  {system: 'multi_paxos', after: 5, answer: /^c1: put x = 1 → ok/, fault: /^n\d becomes leader of ballot 2.* \/\/ At 0.506 s, the leader #\./},
  {system: 'paxos', victim: 'n1', after: 5, answer: /^red is chosen \/\/ .* ballot 1.n1/, fault: /^red is chosen \/\/ At 0.506 s, #\. .* ballot 1.n2/},
  {system: 'two_phase_commit', victim: 'n3', to: 'n3', after: 45, answer: /^Committed after/,
    fault: /^Blocked for 805 ms \/\/ At 0.546 s, the coordinator #\. n1 and n2 have voted yes/},
  {system: 'three_phase_commit', victim: 'n3', to: 'n3', after: 45, answer: /^Committed after/,
    fault: /^Aborted after \d+ ms \/\/ At 0.546 s, the coordinator #\./},
  {system: 'ring_store', victim: 'n2', after: 5, answer: /^c1: put x = 1 → ok/, fault: /^n[13] suspects n2 \/\/ At 0.506 s, #\..* c1 has waited/},
  {system: 'sharded_store', victim: 'n2', after: 5, answer: /^c1: put x = 1 → ok/,
    fault: /^(c1 has waited 1.00 s for put x = 1|c1: put x = 1 → ok from n2) \/\/ At 0.506 s, #\./},
  {system: 'mapreduce', victim: 'n2', after: 80, answer: /→ ok with to = 4/, fault: /^n1 marks worker n2 as failed \/\/ At 0.581 s, #\./},
  {system: 'rdd', victim: 'n2', after: 80, answer: /→ ok with count = 14/,
    fault: /^n1 loses executor n2 \/\/ At 0.581 s, #\. Afterwards, n1 recomputes partition 0/},
  {system: 'pbft', after: 5, answer: /^c1: put x = 1 → ok/, fault: /^n2 is the primary of view 1 \/\/ At 0.506 s, the primary #\./},
];

describe.each(kCases)('the playground of $system', ({system, victim, to, after, answer, fault}) => {
  async function requested(): Promise<Explorer> {
    const explorer = await open(`playgrounds/${system}`);
    await explorer.player.skip(kSecond / 2);
    expect(await read(explorer)).toContain(`// ${explorer.focus.run!.opened.about}`);
    await request(explorer, to);
    return explorer;
  }
  it('says what to try, and then what became of a request', async () => {
    const explorer = await requested();
    await explorer.player.skip(kSecond);
    expect(await read(explorer)).toMatch(answer);
  });
  it.each(['crashes', 'is isolated'])('names the consequence when a server %s', async what => {
    const explorer = await requested(), node = victim ?? explorer.focus.at!.truth.find(({leads}) => leads)!.node!;
    await explorer.player.skip(after * kMs);
    await explorer.editor.act(what === 'crashes' ? {crash: node} : isolation(explorer, node));
    expect(await read(explorer)).toMatch(new RegExp(`^(The \\w+ )?${node} ${what} //`));
    await explorer.player.skip(kSecond);
    expect(await read(explorer)).toMatch(new RegExp(fault.source.replace('#', `${node} ${what}`)));
  });
});

it('says who leads after each fault of Raft', async () => {
  const explorer = await open('playgrounds/raft'), {editor, player} = explorer;
  await player.skip(kSecond);
  await editor.act({crash: 'n3'});
  await player.skip(kSecond);
  expect(await read(explorer)).toBe('n3 crashes // n5 is still the leader.');
  await editor.act(isolation(explorer, 'n5'));
  await player.skip(kSecond);
  expect(await read(explorer)).toMatch(/elected leader.* Now n3 is down\. n5 still acts as the leader too\./);
  await editor.act({heal: 'all'});
  await player.skip(kSecond);
  await editor.act({crash: explorer.focus.at!.truth.find(({leads}) => leads)!.node!});
  await player.skip(50 * kMs);
  expect(await read(explorer)).toMatch(/^There is no leader \/\/ At 4.001 s, the leader n\d crashes\. Now n3 is down\./);
});

it('names a duel of proposers', async () => {
  const explorer = await open('paxos/red_and_blue');
  await explorer.focus.toTime(120 * kMs);
  expect(await read(explorer)).toMatch(/^No value is chosen after \d ballots \/\/ .*n1 and n2 compete/);
});

it.each([
  ['raft/swarm', 'n5', 2, /^n4 is elected leader of term 4.* \/\/ At 2.000 s, the leader n5 crashes\./],
  ['two_phase_commit/swarm', 'n1', 1, /^n\d times out waiting for n1 .* \/\/ At 1.000 s, n1 crashes\./],
  ['mapreduce/swarm', 'n1', 0.5, /^There is no master \/\/ At 0.500 s, the master n1 crashes\./],
  ['mapreduce/swarm', 'n2', 0.5, /^n1 marks worker n2 as failed; 2 completed map tasks are lost \/\/ At 0.500 s, n2 crashes\.$/],
])('answers "what if it crashed here?" amid the random faults of %s, for %s', async (name, node, seconds, expected) => {
  const explorer = await open(name, '7');
  await explorer.focus.toTime(seconds * kSecond);
  await explorer.editor.act({crash: node});
  await explorer.focus.toTime((seconds + 1) * kSecond);
  expect(await read(explorer)).toMatch(expected);
});

it('finds the same causal past as vector clocks do', async () => {
  const run = (await open('raft/swarm', '7')).focus.run!, facts = run.story.filter(({fact}) => fact).slice(0, 60);
  const clocks = new Map<number, Map<string, number>>(), latest = new Map<string, Map<string, number>>();
  for (const {event, kind, node, pair} of await run.source.events(0, facts.at(-1)!.event)) {
    if (!node) continue;
    const clock = new Map(latest.get(node)).set(node, event);
    if (kind === 'deliver') for (const [other, known] of clocks.get(pair!) ?? []) clock.set(other, Math.max(known, clock.get(other) ?? -1));
    latest.set(node, clock);
    clocks.set(event, clock);
  }
  let concurrent = 0;
  for (const [i, last] of facts.entries()) {
    const past = facts.slice(0, i).filter(({event, node}) => event <= (clocks.get(last.event)!.get(node!) ?? -1));
    expect(causalPast(run, last, facts)).toEqual(past);
    concurrent += i - past.length;
  }
  expect(concurrent).toBeGreaterThan(0);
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
  expect(await read(explorer)).toMatch(/ok from n\d and n\d/);
});
