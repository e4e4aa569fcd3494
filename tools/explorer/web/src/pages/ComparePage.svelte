<!-- A comparison for a lecture. Its whole state is in the address. -->
<script lang="ts">
  import {writeAddress} from '../model/address';
  import Header from '../ui/Header.svelte';
  import type {PageProps} from './props';
  import Commit from './compare/Commit.svelte';
  import {kComparisons} from './compare/comparisons';
  import Hashing from './compare/Hashing.svelte';
  import Points from './compare/Points.svelte';
  import CopyLink from './lesson/CopyLink.svelte';

  const {about}: PageProps = $props();
  const kViews = {commit: Commit, ring: Hashing, points: Points};
  const kSettled = 250; // ms until the address follows a drag: browsers allow only so many changes

  let parameters = $derived(about);
  const shown = $derived(kComparisons.find(({view}) => view === parameters.get('view')) ?? kComparisons[0]);
  const View = $derived(kViews[shown.view]);
  const address = $derived(writeAddress('compare', Object.fromEntries(parameters)));

  let later: ReturnType<typeof setTimeout> | undefined, written = 0;
  function set(changed: {[key: string]: string | undefined}) {
    const all = Object.entries({...Object.fromEntries(parameters), ...changed}).filter(([, value]) => value !== undefined);
    parameters = new URLSearchParams(all as string[][]);
    const from = location.hash, wait = written + kSettled - performance.now();
    const write = () => {
      if (location.hash === from) history.replaceState(history.state, '', address);
      written = performance.now();
    };
    clearTimeout(later);
    if (wait > 0) later = setTimeout(write, wait);
    else write();
  }
</script>

<svelte:head><title>{shown.title} – Ordain</title></svelte:head>

<Header>
  <nav aria-label="Comparisons">
    {#each kComparisons as {view, tab} (view)}
      <a class="tool" href={writeAddress('compare', {view})} aria-current={view === shown.view ? 'page' : undefined}>{tab}</a>
    {/each}
  </nav>
  {#snippet tools()}<CopyLink address={() => address} />{/snippet}
</Header>
<main><View state={parameters} {set} /></main>

<style>
  nav { display: flex; gap: 2px; overflow-x: auto; }
  @media (max-width: 719px) { nav { display: none; } }
  a { text-decoration: none; flex: none; }
  main { padding: 16px var(--gap) 20px; max-width: 1600px; margin: auto; }
  main :global(h1) { font-size: clamp(20px, 1.8vw, 25px); line-height: 1.28; font-weight: 580; letter-spacing: -0.016em; }
  main :global(.lead) { font-size: 15px; line-height: 22px; color: var(--ink-2); margin-top: 4px; }
  main :global(.controls) { display: flex; flex-wrap: wrap; align-items: center; gap: 8px 20px; margin: 10px 0; }
  main :global(.controls > *) { display: flex; flex-wrap: wrap; align-items: center; gap: 6px; min-width: 0; max-width: 100%; }
  main :global(select) { height: 32px; max-width: 100%; padding: 0 6px; border: 1px solid var(--line-2); border-radius: 7px; background: var(--surface); }
  main :global(input) { accent-color: var(--ink); }
  main :global(.bad) { color: var(--fault); }
</style>
