import {readFileSync} from 'node:fs';
import {expect, it} from 'vitest';
import {coreInNode, textOf} from '../core/in_node';
import {kEngine} from './address';
import {change} from './changes';
import type {Library} from './library';
import {plansOfLink} from './links';

const kReleased = new URL('../../../../../tests/released/0.11/quirks/playground_without_spare/raft.json', import.meta.url);
const kOldRules = '/fault_semantics=0.11';
const library = {entries: []} as unknown as Library;

it.each(['/faults/-={"at":"300ms","crash":"n1"}', '/nodes=6'])('a link of 0.11 to the file of Raft’s playground keeps its run with %s', async setting => {
  const core = await coreInNode(), released = await core.ask({do: 'open', scenario: readFileSync(kReleased, 'utf8'), settings: [kOldRules, setting]});
  const linked = {file: 'playgrounds/raft.json', scenario: textOf('playgrounds/raft'), changes: [change(setting)]};
  const [{scenario, changes}] = await plansOfLink(linked, {step: 20}, library, coreInNode);
  const {opened} = await core.ask({do: 'play', scenario, settings: changes.map(one => one.setting)});
  expect(opened.digest).toBe(released.digest);
});

it.each([[undefined, [kOldRules]], ['0.14', [kOldRules]], [kEngine, []]])('a link of engine %s gives an unmarked playground its rules', async (engine, settings) => {
  const [{changes}] = await plansOfLink({packed: 'text', scenario: textOf('playgrounds/paxos'), changes: []}, {engine}, library, coreInNode);
  expect(changes.map(one => one.setting)).toEqual(settings);
});

it.each([[undefined, 'until_0_14/'], ['0.12', 'until_0_14/'], ['0.14', 'until_0_14/'], [kEngine, '']])('a link of engine %s opens its own version of a scenario', async (engine, folder) => {
  const shelf = {entries: [{file: 'until_0_14/raft/learners.json'}], text: (file: string) => Promise.resolve(textOf(file.replace('.json', '')))};
  const linked = {file: 'raft/learners.json', scenario: textOf('raft/learners'), changes: []};
  const plans = await plansOfLink(linked, {engine, step: 20}, shelf as unknown as Library, coreInNode);
  expect(plans).toMatchObject([{file: `${folder}raft/learners.json`, scenario: textOf(`${folder}raft/learners`)}]);
});
