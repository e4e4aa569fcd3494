// Finds the settings that a mutant needs. The loader refuses a mutant that a scenario cannot trigger, and
// accepts it in the mutant's own scenario, so a few of the differences between the two must suffice.
import type {Json} from '../../core/protocol';
import type {Core} from '../../core/questions';
import {type Change, isMutants, mutants} from '../../model/changes';
import {toStrictJson} from '../../model/scenario_json';
import {refusalOf} from '../../model/source';
import {ScenarioSchema} from '../editor/schema';
import type {Schema} from '../../core/schema';

export type Armed = {needs: string[]; refused?: undefined} | {needs?: undefined; refused: string};
type Tree = {[key: string]: Json};

const isTree = (value?: Json): value is Tree => !!value && typeof value === 'object' && !Array.isArray(value);
const treeOf = (value?: Json): Tree => (isTree(value) ? value : {});
export const parseScenario = (text: string) => treeOf(JSON.parse(toStrictJson(text)));
const without = (settings: string[], one: string) => settings.filter(other => other !== one);

// A story's entries would turn the user's scenario into a story, which checks no liveness. So where a mutant's own
// scenario has become a story, its earlier form, which asks for the same in its settings, serves as the example.
export function exampleFile(own: string, exists: (file: string) => boolean): string {
  return exists(`until_0_14/${own}`) ? `until_0_14/${own}` : own;
}

export class Armer {
  private schema?: Promise<ScenarioSchema>;

  constructor(private readonly core: Core) {}

  // Returns settings after which the loader accepts all of `names`, and of which none is superfluous.
  // `example` is the scenario of the mutant that is new among them.
  async arm({scenario, changes}: {scenario: string; changes: Change[]}, names: string[], example?: string): Promise<Armed> {
    const base = [...changes.filter(c => !isMutants(c) && !c.needed), mutants(names)].map(c => c.setting);
    const earlier = changes.filter(c => c.needed).map(c => c.setting);
    const refusal = (settings: string[]) => refusalOf(this.core, scenario, [...base, ...settings], true);
    const refused = await refusal(earlier);
    if (!refused) return {needs: await prune(earlier, refusal)};
    const offers = example ? await this.differences(parseScenario(scenario), parseScenario(example)) : [];
    const fresh = offers.filter(offer => !earlier.includes(offer));
    for (const attempt of attempts(fresh))
      if (!(await refusal([...earlier, ...attempt]))) return {needs: await prune([...earlier, ...attempt], refusal)};
    if (!(await refusalOf(this.core, scenario, [...base, ...earlier]))) return {needs: earlier}; // a story may try any mutant
    return {refused: refused.error.replace(/^this scenario cannot trigger the mutant /, '')};
  }

  // Returns a setting for each place where the example's protocol, cluster or clients are set up differently.
  private async differences(now: Tree, example: Tree): Promise<string[]> {
    const schema = await (this.schema ??= this.core.ask({do: 'schema'}).then(root => new ScenarioSchema(root as Schema)));
    const compare = (path: string[], a?: Json, b?: Json): string[] => {
      const sameWorkload = path[0] !== 'clients' || (treeOf(a).workload ?? '') === (treeOf(b).workload ?? '');
      if ((isTree(a) || isTree(b)) && (a === undefined || b === undefined || isTree(a) === isTree(b)) && sameWorkload) {
        const keys = Object.keys({...treeOf(a), ...treeOf(b)});
        return keys.flatMap(key => compare([...path, key], treeOf(a)[key], treeOf(b)[key]));
      }
      const value = JSON.stringify(b ?? schema.at(path, String(now.protocol)).find(s => s.default !== undefined)?.default);
      return value === undefined || value === JSON.stringify(a) ? [] : [`/${path.join('/')}=${value}`];
    };
    return ['nodes', 'clients', 'inputs', 'config'].flatMap(key => compare([key], now[key], example[key]));
  }
}

// Some differences may not suit the scenario: its faults may name a server that the example lacks.
function* attempts(offers: string[]): Generator<string[]> {
  for (const offer of offers.slice().reverse()) yield [offer];
  if (offers.length > 1) yield offers;
  if (offers.length > 2) for (const offer of offers) yield without(offers, offer);
  for (const [i, offer] of offers.entries()) for (const other of offers.slice(i + 1)) yield [offer, other];
}

// One setting may be needed only by another, so the passes repeat until none removes anything.
async function prune(settings: string[], refusal: (settings: string[]) => Promise<unknown>): Promise<string[]> {
  let kept = settings;
  for (const setting of settings) if (!(await refusal(without(kept, setting)))) kept = without(kept, setting);
  return kept.length < settings.length ? prune(kept, refusal) : kept;
}
