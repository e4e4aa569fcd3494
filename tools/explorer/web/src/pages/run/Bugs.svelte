<!-- The mutants of this protocol, of which a playground first lists its own choice. Ticking one also applies
     the settings that it needs, and runs the story again. -->
<script lang="ts">
  import {onDestroy} from 'svelte';
  import {startCore} from '../../core/client';
  import type {Catalogue} from '../../core/protocol';
  import {writePlace} from '../../model/address';
  import {asFailed} from '../../model/experiment.svelte';
  import type {Explorer} from '../../model/explorer.svelte';
  import type {Library} from '../../model/library';
  import {prose, sentence} from '../../model/story';
  import {type Armed, Armer, exampleFile, parseScenario} from './arming';

  type Mutant = Catalogue['mutants'][number];
  const {explorer, library, close}: {explorer: Explorer; library: Library; close: () => void} = $props();
  const {experiment} = $derived(explorer);
  const opened = $derived(explorer.focus.run!.opened), protocol = $derived(opened.protocol);
  const planted = $derived(opened.mutants.map(m => m.name));
  const applied = $derived(experiment.plan!.changes.filter(c => c.needed).map(c => c.setting));
  const catalogue = $derived(experiment.core.ask({do: 'catalogue'}));
  const fileOf = (path: string) => library.entries.find(e => `/${path}`.endsWith(`/${e.file}`) && e.protocol === protocol)?.file;
  const words = (settings: string[]) => settings.map(s => s.replace(/^\/(config\/)?/, '').replace('=', ' = ')).join('; ');

  // A core of its own keeps the run responsive: loading a swarm scenario takes a while.
  let started: ReturnType<typeof startCore> | undefined, armer: Armer | undefined;
  onDestroy(() => void started?.then(core => core.close()));
  async function arm(bug: Mutant, names: string[]): Promise<Armed> {
    const plan = experiment.plan!, own = fileOf(bug.scenario);
    const file = own && exampleFile(own, each => library.entries.some(entry => entry.file === each));
    try {
      const core = await (started ??= startCore());
      return await (armer ??= new Armer(core)).arm(plan, names, file && await library.text(file));
    } catch (error) {
      return {refused: asFailed(error).error};
    }
  }

  // What ticking each mutant would do, found as its row comes into view.
  let previews = $state<{[name: string]: Armed | undefined}>({});
  const preview = (bug: Mutant) => (row: HTMLElement) => {
    const {plan} = experiment, names = [...planted, bug.name];
    const observer = new IntersectionObserver(async entries => {
      if (!entries.some(entry => entry.isIntersecting)) return;
      observer.disconnect();
      const armed = await arm(bug, names);
      if (plan === experiment.plan) previews[bug.name] = armed;
    });
    if (!planted.includes(bug.name)) observer.observe(row);
    return () => observer.disconnect();
  };

  let showsAll = $state(false);
  const offered = $derived(experiment.offer.bugs.map(bug => bug.name));
  const isListed = ({name}: Mutant) => showsAll || !explorer.isPlayground || !offered.length || offered.includes(name) || planted.includes(name);

  let queue = Promise.resolve(); // each tick builds on the one before
  function toggle(bug: Mutant, box: HTMLInputElement) {
    const on = box.checked;
    queue = queue.then(async () => {
      const names = [...planted.filter(name => name !== bug.name), ...(on ? [bug.name] : [])], armed = await arm(bug, names);
      if (armed.needs) await explorer.editor.setMutants(names, armed.needs);
      else experiment.failed = {error: armed.refused};
      box.checked = planted.includes(bug.name);
    });
  }

  // A mutant's own scenario stops at the first symptom. Another one in its folder shows the consequence.
  async function showcases(mutants: Mutant[]): Promise<{[name: string]: string}> {
    const own = mutants.flatMap(m => fileOf(m.scenario) ?? []), folder = own[0]?.replace(/[^/]*$/, '');
    const others = library.entries.filter(e => folder && e.file.startsWith(folder) && e.expects === 'violation' && !own.includes(e.file));
    return Object.fromEntries(await Promise.all(others.map(async ({file}) => [String(parseScenario(await library.text(file)).mutants), file])));
  }
  const listed = $derived.by(async () => {
    const name = protocol, {mutants: all, properties} = await catalogue, mutants = all.filter(m => m.protocol === name);
    return {mutants, properties, shows: await showcases(mutants).catch((): {[name: string]: string} => ({}))};
  });
</script>

<div>
  {#await listed then {mutants, properties, shows}}
    <ul>
      {#each mutants.filter(isListed) as bug (bug.name)}
        {const file = $derived(shows[bug.name] ?? fileOf(bug.scenario))}
        {const property = $derived(properties.find(p => p.protocol === bug.protocol && p.name === bug.violates))}
        {const on = $derived(planted.includes(bug.name))}
        {const armed = $derived(on ? undefined : previews[bug.name])}
        {const more = $derived(armed?.needs?.filter(setting => !applied.includes(setting)) ?? [])}
        <li {@attach preview(bug)}>
          <label>
            <input type="checkbox" checked={on} disabled={!!armed?.refused} onchange={event => toggle(bug, event.currentTarget)} />
            <span>
              {prose(sentence(bug.about))} <small title={property?.about}>(violates {bug.violates})</small>
              {#if armed?.refused}<small>Not available here: {armed.refused}.</small>
              {:else if more.length}<small>Also sets {words(more)}.</small>
              {:else if on && bug.armed_by}<small>To trigger it: {bug.armed_by}.</small>{/if}
            </span>
          </label>
          {#if file}
            <a class="act" href={writePlace({scenario: file, changes: []})} onclick={close} aria-label="Show failure: {bug.about}">Show failure</a>
          {/if}
        </li>
      {:else}
        <li>No mutants are defined for {protocol.replaceAll('_', ' ')}.</li>
      {/each}
    </ul>
    {#if !mutants.every(isListed)}<button class="tool" onclick={() => (showsAll = true)}>Show all {mutants.length} bugs</button>{/if}
  {/await}
  <p role="status">{#if applied.length}Applied for the {planted.length > 1 ? 'mutants' : 'mutant'}: {words(applied)}.{/if}</p>
</div>

<style>
  ul { list-style: none; padding: 0; max-height: 264px; overflow: auto; line-height: 20px; }
  li { display: flex; gap: 12px; align-items: start; justify-content: space-between; padding: 5px 4px 5px 2px; border-bottom: 1px solid var(--line); }
  label { display: flex; gap: 10px; align-items: start; min-width: 0; }
  input { margin-top: 3px; }
  small { display: block; font-size: 13px; color: var(--ink-2); overflow-wrap: anywhere; }
  a { text-decoration: none; line-height: 30px; flex: none; }
  p { line-height: 20px; font-weight: 560; overflow-wrap: anywhere; }
  p:not(:empty) { margin-top: 10px; }
</style>
