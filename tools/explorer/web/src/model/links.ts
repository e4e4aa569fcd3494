// Finds the run that a link of an earlier engine showed: under that engine's rules, and from the file
// that its scenario's name then stood for.
import type {Core} from '../core/questions';
import {kEngine} from './address';
import {type Change, change, kRules} from './changes';
import type {Plan} from './experiment.svelte';
import type {Library} from './library';
import {toStrictJson} from './scenario_json';

export const kReplacedFolder = 'until_0_10/';
export const kUnmarked = '0.11'; // the last engine whose links did not name it

const setsWorkload = ({setting}: Change) => /^\/clients\/(?!(count|timeout)=)/.test(setting);
const oldFileOf = ({file, packed}: Plan, library: Library, folder = kReplacedFolder) =>
  packed ? undefined : library.entries.find(entry => entry.file === folder + file)?.file;

const run = (core: Core, {scenario, seed, changes}: Plan) =>
  core.ask({do: 'open', scenario, seed, settings: changes.map(c => c.setting)}).catch(() => undefined);

function treeOf({scenario}: Plan): Record<string, unknown> {
  try {
    return {...JSON.parse(toStrictJson(scenario))};
  } catch {
    return {}; // the core reports the error
  }
}

function selectsRules(plan: Plan): boolean {
  if (plan.seed?.includes('-') || plan.changes.some(c => c.setting.startsWith(kRules))) return true; // a token names its engine
  const {fault_semantics: rules, repro} = treeOf(plan);
  return !!(rules ?? repro);
}

// Before engine 0.15, some names stood for other files, and a playground that named no rules had those of 0.11.
// A bundled one then named its engine's.
async function asWritten(plan: Plan, library: Library, engine = kUnmarked): Promise<Plan> {
  if (engine.localeCompare('0.15', 'en', {numeric: true}) >= 0) return plan;
  const file = oldFileOf(plan, library, 'until_0_14/');
  if (file) return {...plan, file, scenario: await library.text(file)};
  return plan.packed && treeOf(plan).playground && !selectsRules(plan) ? {...plan, changes: [change(kRules + kUnmarked), ...plan.changes]} : plan;
}

// A playground without a duration waits at its last entry, but the run page of 0.11 showed its whole run.
function needsEnd(plan: Plan, engine: string): boolean {
  const {playground, duration} = treeOf(plan);
  return engine === kUnmarked && !!playground && !duration;
}
async function withEnd(core: Core, plan: Plan): Promise<Plan> {
  const whole = await run(core, plan), ended = {...plan, changes: [...plan.changes, change(`/duration=${whole?.end_ns}ns`)]};
  return whole && (await run(core, ended))?.digest === whole.digest ? ended : plan;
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
  linked: Plan, link: {engine?: string; step?: number}, library: Library, startCore: () => Promise<Core>,
): Promise<Plan[]> {
  const plan = await asWritten(linked, library, link.engine);
  // Every copied link has a step. One without it names a scenario and a seed, as a command does.
  const engine = link.engine ?? (link.step === undefined ? kEngine : kUnmarked);
  const file = link.engine ? undefined : oldFileOf(plan, library);
  if (!file && !needsEnd(plan, engine) && (engine === kEngine || selectsRules(plan))) return [plan];
  const core = await startCore();
  try {
    const all = [await underRules(core, plan, engine)];
    if (needsEnd(plan, engine)) return [await withEnd(core, all[0].plan)];
    if (file) all.push(await underRules(core, {...plan, file, scenario: await library.text(file)}, '0.10'));
    if (plan.changes.some(setsWorkload)) all.reverse();
    const step = Math.min(link.step ?? 0, Math.max(...all.map(({steps}) => steps)));
    return all.filter(({steps}) => steps >= step).map(one => one.plan);
  } finally {
    core.close();
  }
}
