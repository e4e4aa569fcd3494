<!-- A link to the playground of each protocol in the folder. -->
<script lang="ts">
  import {writeAddress} from '../../model/address';
  import type {Library} from '../../model/library';
  import {protocolTitle} from '../../model/scenario_list';

  const {library, except}: {library: Library; except: string[]} = $props();
  const kWithout = ['', 'maelstrom', 'cluster']; // several groups, and the harnesses of programs
  const systems = $derived([...new Set(library.entries.map(({protocol}) => protocol))].filter(name => ![...kWithout, ...except].includes(name)).sort());
</script>

{#if systems.length || library.program?.playground}
  <nav aria-label="Playgrounds">
    <h2>{except.length ? 'More playgrounds' : 'Playgrounds'}</h2>
    {#if library.program?.playground}<a class="act strong" href={writeAddress('play', {})}>Your code: {library.program.title}</a>{/if}
    {#each systems as system (system)}<a class="act" href={writeAddress('play', {system})}>{protocolTitle(system)}</a>{/each}
  </nav>
{/if}

<style>
  nav { display: flex; flex-wrap: wrap; align-items: center; gap: 6px; margin-bottom: 28px; }
  h2 { margin-right: 6px; }
  a { line-height: 30px; text-decoration: none; }
</style>
