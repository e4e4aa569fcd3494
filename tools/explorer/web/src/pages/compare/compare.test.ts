// What the comparisons say, checked against the core's runs.
import {readFileSync} from 'node:fs';
import {beforeAll, expect, it} from 'vitest';
import {CoreModule} from '../../core/core';
import type {History} from '../../core/protocol';
import type {Core} from '../../core/questions';
import {transactionsOf} from '../../views/commit/transactions';
import {knownAt} from '../../views/history/order';
import {ownerOf, spread} from '../../views/ring/ring';
import {kEnd, kFaults, kMoments, kSites, named, outcomeOf, type Protocol, scenarioOf, type Trial} from './commit';
import {changesOf, kKeys, place} from './hashing';
import {execute, kHistories, solve, within} from './points';

let core: Core;
beforeAll(async () => {
  const file = process.env.ORDAIN_CORE ?? new URL('../../../../../../build/wasm/ordain_core.wasm', import.meta.url);
  const module = await CoreModule.load(await WebAssembly.compile(readFileSync(file)));
  core = {ask: async question => JSON.parse(module.answer(JSON.stringify(question)))} as Core;
});

async function outcome(protocol: Protocol, trial: Trial) {
  const scenario = scenarioOf(protocol, trial), {verdict} = await core.ask({do: 'open', scenario});
  const opened = await core.ask({do: 'open', scenario, settings: ['/properties=[]']});
  const {events} = await core.ask({do: 'events', first: 0, last: opened.events - 1, kinds: ['fact', 'crash', 'start', 'heal']});
  const [txn] = transactionsOf(events, kEnd, () => false).all;
  const repaired = events.find(e => e.time_ns > 0 && ['start', 'heal'].includes(e.kind))?.time_ns ?? Infinity;
  return {...outcomeOf(txn, trial, repaired), verdict, txn};
}

it('2PC blocks where 3PC does not, and a partition splits only 3PC without a quorum', async () => {
  const crash: Trial = {site: 'agent', fault: 'crash', moment: 'votes', quorum: false};
  expect(named((await outcome('two_phase_commit', crash)).why)).toMatch(/^flight, hotel and car cannot decide.* aborts\.$/);
  expect((await outcome('three_phase_commit', crash)).text).toBe('Not blocked');
  const partition: Trial = {site: 'flight', fault: 'isolate', moment: 'decision', quorum: false};
  expect((await outcome('two_phase_commit', partition)).text).toMatch(/^Blocked/);
  expect((await outcome('three_phase_commit', partition)).text).toBe('Atomicity is violated');
  expect((await outcome('three_phase_commit', {...partition, quorum: true})).text).toMatch(/^Blocked/);
});

it('under every fault, all four sites take part, all locks end in sight, and the checker agrees', async () => {
  for (const site of Object.keys(kSites)) for (const fault of Object.keys(kFaults)) for (const moment of Object.keys(kMoments))
    for (const [protocol, quorum] of [['two_phase_commit', false], ['three_phase_commit', false], ['three_phase_commit', true]] as const) {
      const trial = {site, fault, moment, quorum} as Trial, {broken = false, verdict, txn} = await outcome(protocol, trial);
      const label = `${protocol} ${JSON.stringify(trial)}`;
      expect(txn.parts.map(part => part.site), label).toEqual(Object.values(kSites));
      expect(txn.parts.filter(part => part.locked?.end === kEnd), label).toEqual([]);
      expect(broken, label).toBe(verdict === 'violation');
    }
});

it('the ring moves only the keys of the server that changes, and hash mod N moves most', async () => {
  for (const toggled of [['n5'], ['n5', 'n2']]) {
    const ring = await place(core, 'ring', toggled, 4), modulo = await place(core, 'modulo', toggled, 4);
    for (const {keys, moved} of [ring, modulo]) expect([keys.length, keys.filter(key => key.before).length]).toEqual([kKeys, moved]);
    expect(ring.keys.filter(key => key.owner !== ownerOf(ring.tokens, key.at))).toEqual([]);
    expect(ring.keys.filter(key => key.before && ![key.before, key.owner].includes(toggled.at(-1)!))).toEqual([]);
    expect([ring.needless, modulo.needless > 0, modulo.moved > kKeys / 2]).toEqual([0, true, true]);
  }
  expect(changesOf(['n1', 'x', 'n2', 'n3', 'n1']).members).toEqual(['n3', 'n4', 'n1']);
});

it('places the keys on the first servers before any change', async () => {
  for (const method of ['ring', 'modulo'] as const) {
    const {keys, moved} = await place(core, method, [], 4), after = await place(core, method, ['n5'], 4);
    expect([keys.map(key => key.owner), moved]).toEqual([after.keys.map(key => key.before ?? key.owner), 0]);
  }
});

it('labels keep their distance and stay in the picture', () => {
  expect(spread([-100, -99, 0, 95, 100], 10, 100)).toEqual([-100, -90, 0, 90, 100]);
});

it('two histories can be linearized, and none starts solved', () => {
  const fits = (calls: (typeof kHistories)[0], points: number[]) => execute(calls, calls.map((c, i) => within(c, points[i]))).every(o => o.fits);
  expect(kHistories.map(calls => fits(calls, []))).toEqual([false, false, false, false]);
  expect(kHistories.map(calls => solve(calls) && fits(calls, solve(calls)!))).toEqual([true, undefined, true, undefined]);
});

it('a history hides results that are still pending', () => {
  const read = {number: 1, function: 'read', key: '0', value: 7, outcome: 'ok', begin_event: 3, end_event: 9};
  const history = {verdict: 'not_linearizable', failing: 1, operations: [read]} as History;
  expect(knownAt(history, 3).operations).toEqual([]);
  expect(knownAt(history, 9)).toMatchObject({verdict: 'linearizable', operations: [{value: null, outcome: 'indeterminate'}]});
  expect(knownAt(history, 10)).toEqual(history);
});
