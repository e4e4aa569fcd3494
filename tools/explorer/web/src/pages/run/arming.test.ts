import {existsSync} from 'node:fs';
import {beforeAll, expect, it} from 'vitest';
import {coreInNode, kRoot, textOf} from '../../core/in_node';
import type {Catalogue} from '../../core/protocol';
import type {Core} from '../../core/questions';
import {type Change, mutants, needed} from '../../model/changes';
import {refusalOf} from '../../model/source';
import {Armer, exampleFile} from './arming';

let core: Core, armer: Armer, all: Catalogue['mutants'];
beforeAll(async () => {
  core = await coreInNode();
  armer = new Armer(core);
  all = (await core.ask({do: 'catalogue'})).mutants;
});

const exampleOf = ({scenario}: Catalogue['mutants'][number]) =>
  textOf(exampleFile(scenario.replace(/^scenarios\/|\.json$/g, ''), file => existsSync(`${kRoot}/scenarios/${file}.json`)));
const inRaft = (names: string[], changes: Change[] = [], scenario = textOf('raft/leader_crash')) =>
  armer.arm({scenario, changes}, names, names.length ? exampleOf(all.find(m => m.protocol === 'raft' && m.name === names.at(-1))!) : undefined);

const kPlain: {[protocol: string]: string} = {
  raft: 'raft/leader_crash', cas_paxos: 'paxos/cas_happy', fast_paxos: 'paxos/fast_happy', mapreduce: 'mapreduce/word_count',
  rdd: 'rdd/crash', placement: 'ring_store/methods', pbft: 'pbft/normal_case',
};

it('arms every mutant in a plain scenario of its protocol, without a superfluous setting', async () => {
  const refused: string[] = [];
  for (const mutant of all) {
    const scenario = textOf(kPlain[mutant.protocol] ?? `${mutant.protocol}/happy_path`), ticked = mutants([mutant.name]).setting;
    const {needs = [], refused: why} = await armer.arm({scenario, changes: []}, [mutant.name], exampleOf(mutant));
    if (why || await refusalOf(core, scenario, [ticked, ...needs])) refused.push(`${mutant.name}: ${why}`);
    for (const one of needs) expect(await refusalOf(core, scenario, [ticked, ...needs.filter(n => n !== one)]), one).toBeDefined();
  }
  expect(refused).toEqual([]);
});

it('keeps the settings of earlier mutants, and drops them with their mutant', async () => {
  const earlier = [needed('/config/pipeline=false')];
  expect((await inRaft(['rf.next_le_match'])).needs).toEqual(['/config/pipeline=false']);
  expect((await inRaft(['rf.next_le_match', 'rf.leader_votes'], earlier)).needs).toEqual(['/config/pipeline=false', '/config/no_op=false']);
  expect((await inRaft([], earlier)).needs).toEqual([]);
});

it('restores a default that the scenario has changed', async () => {
  const scenario = '{"name": "x", "protocol": "raft", "nodes": 3, /* comment */ "config": {"pipeline": false}}';
  expect((await inRaft(['rx.pipeline_no_rollback'], [], scenario)).needs).toEqual(['/config/pipeline=true']);
});

it('gives the reason if mutants exclude each other, or if there is no example', async () => {
  const both = await inRaft(['rf.next_le_match', 'rx.pipeline_no_rollback'], [needed('/config/pipeline=false')]);
  expect(both.refused).toMatch(/set pipeline to true/);
  expect((await armer.arm({scenario: textOf('raft/leader_crash'), changes: []}, ['rf.fig8'])).refused).toMatch(/set no_op to false/);
});

it('arms a mutant in a story if it can, and never refuses one', async () => {
  const scenario = '{"protocol": "raft", "nodes": 3, "events": [{"put": {"x": 1}}]}';
  expect((await inRaft(['rf.next_le_match'], [], scenario)).needs).toEqual(['/config/pipeline=false']);
  expect((await armer.arm({scenario, changes: []}, ['rf.fig8'])).needs).toEqual([]);
});
