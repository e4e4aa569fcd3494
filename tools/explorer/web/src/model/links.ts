// Finds the run that a link of an earlier engine showed: under that engine's rules, and from the file
// that its scenario's name then stood for. tools/files/replaced_scenarios.h does the latter for commands.
import type {Core} from '../core/protocol';
import {kEngine} from './address';
import {type Change, change, kRules} from './changes';
import type {Plan} from './experiment.svelte';
import type {Library} from './library';
import {toStrictJson} from './scenario_json';

export const kReplacedFolder = 'until_0_10/';
const kUnmarked = '0.11'; // the last engine whose links did not name it

const setsWorkload = ({setting}: Change) => /^\/clients\/(?!(count|timeout)=)/.test(setting);
const oldFileOf = ({file, packed}: Plan, library: Library) =>
  packed ? undefined : library.entries.find(entry => entry.file === kReplacedFolder + file)?.file;
export const selectsOldFile = (plan: Plan, library: Library) => !!oldFileOf(plan, library) && plan.changes.some(setsWorkload);

const run = (core: Core, {scenario, seed, changes}: Plan) =>
  core.ask({do: 'open', scenario, seed, settings: changes.map(c => c.setting)}).catch(() => undefined);

function selectsRules({scenario, seed, changes}: Plan): boolean {
  if (seed?.includes('-') || changes.some(c => c.setting.startsWith(kRules))) return true; // a token names its engine
  try {
    const tree = JSON.parse(toStrictJson(scenario));
    return !!(tree.fault_semantics ?? tree.repro ?? tree.playground);
  } catch {
    return false; // the core reports the error
  }
}

// Adds the engine's rules as a change, if they make a difference. `steps` is -1 if the plan is refused.
async function underRules(core: Core, plan: Plan, engine: string): Promise<{plan: Plan; steps: number}> {
  const old = {...plan, changes: [change(kRules + engine), ...plan.changes]};
  const now = await run(core, plan), then = engine === kEngine || selectsRules(plan) ? now : await run(core, old);
  const differs = then && (then.digest !== now?.digest || then.verdict !== now.verdict);
  return differs ? {plan: old, steps: then.steps} : {plan, steps: now?.steps ?? -1};
}

// Returns the plan to open, followed by another one if the link fits both.
export async function plansOfLink(
  plan: Plan, link: {engine?: string; step?: number}, library: Library, startCore: () => Promise<Core>,
): Promise<Plan[]> {
  // Every copied link has a step. One without it names a scenario and a seed, as a command does.
  const engine = link.engine ?? (link.step === undefined ? kEngine : kUnmarked);
  const file = link.engine ? undefined : oldFileOf(plan, library);
  if (!file && (engine === kEngine || selectsRules(plan))) return [plan];
  const core = await startCore();
  try {
    const all = [await underRules(core, plan, engine)];
    if (file) all.push(await underRules(core, {...plan, file, scenario: await library.text(file)}, '0.10'));
    if (selectsOldFile(plan, library)) all.reverse();
    const fitting = all.filter(({steps}) => steps >= (link.step ?? 0));
    return (fitting.length ? fitting : [all.find(({steps}) => steps >= 0) ?? all[0]]).map(one => one.plan);
  } finally {
    core.close();
  }
}
