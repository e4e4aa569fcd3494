<!-- The bugs that can be planted in this protocol, each with what it breaks. -->
<script lang="ts">
  import {writePlace} from '../../model/address';
  import type {Explorer} from '../../model/explorer.svelte';
  import type {Library} from '../../model/library';

  const {explorer, library, close}: {explorer: Explorer; library: Library; close: () => void} = $props();
  const opened = $derived(explorer.focus.run!.opened);
  const planted = $derived(new Set(opened.mutants.map(m => m.name)));
  const catalogue = explorer.experiment.core.ask({do: 'catalogue'});
  const words = (name: string) => name.replaceAll('_', ' ');

  // Of a bug's scenario, as the library names it.
  const fileOf = (path: string) => library.entries.find(e => path.endsWith(e.file))?.file;

  function toggle(name: string) {
    const names = new Set(planted);
    if (!names.delete(name)) names.add(name);
    void explorer.plant([...names]);
  }
</script>

{#await catalogue then {mutants, properties}}
  <ul>
    {#each mutants.filter(m => m.protocol === opened.protocol) as bug (bug.name)}
      {const file = $derived(fileOf(bug.scenario))}
      {const property = $derived(properties.find(p => p.protocol === bug.protocol && p.name === bug.violates))}
      <li>
        <label>
          <input type="checkbox" checked={planted.has(bug.name)} onchange={() => toggle(bug.name)} />
          <span>{bug.about} <small title={property?.about}>{`(violates ${bug.violates})`}</small></span>
        </label>
        {#if file}
          <a class="act" href={writePlace({scenario: file, changes: []})} onclick={close} aria-label="Show failure: {bug.about}">Show failure</a>
        {/if}
      </li>
    {:else}
      <li>No mutants are defined for {words(opened.protocol)}.</li>
    {/each}
  </ul>
{/await}

<style>
  ul { list-style: none; padding: 0; max-height: 340px; overflow: auto; line-height: 20px; }
  li { display: flex; gap: 12px; align-items: start; justify-content: space-between; padding: 8px 4px 8px 2px; border-bottom: 1px solid var(--line); }
  label { display: flex; gap: 10px; align-items: start; }
  input { margin-top: 3px; }
  small { display: block; font-size: 13px; color: var(--ink-2); }
  a { text-decoration: none; line-height: 30px; flex: none; }
</style>
