<!-- Real processes while they run: the run's screen without a clock, and their status at the side. -->
<script lang="ts">
  import type {Explorer} from '../../model/explorer.svelte';
  import type {Library} from '../../model/library';
  import {title} from '../../model/story';
  import Header from '../../ui/Header.svelte';
  import Keys from '../../ui/Keys.svelte';
  import {handle} from '../../ui/keys.svelte';
  import Refusal from '../../ui/Refusal.svelte';
  import Screen from '../../ui/Screen.svelte';
  import Sentence from '../../ui/Sentence.svelte';
  import {runKeys} from '../run/keys';
  import {picturesOf} from '../run_pictures';
  import Begin from './Begin.svelte';
  import Going from './Going.svelte';
  import Verdict from './Verdict.svelte';

  const {explorer, library}: {explorer: Explorer; library: Library} = $props();
  let dialog = $state<'keys' | null>(null);
  const {focus} = explorer, live = $derived(explorer.live);
  const commands = $derived(runKeys(explorer, () => (dialog = 'keys')));
  const [cluster, ...others] = $derived(picturesOf(explorer));
  $effect.pre(() => void (explorer.readOnly = true)); // only the processes take faults
</script>

<svelte:window onkeydown={event => live && handle(event, commands)} />

<Screen {explorer} frames={[[cluster], others]}>
  {#snippet header()}
    <Header>
      <h1>{title(focus.run!.opened.name)}</h1>
      <span>live mode</span>
      {#snippet tools()}<button class="tool" aria-label="Keyboard shortcuts" onclick={() => (dialog = 'keys')}>?</button>{/snippet}
    </Header>
  {/snippet}
  {#if live && !focus.run!.source.simulated}<Sentence {explorer} />{:else}<Begin {explorer} {library} />{/if}
  {#snippet side()}
    <aside aria-label="Live run status">
      {#if live?.result}<Verdict {explorer} result={live.result} />{:else}<Going {explorer} />{/if}
    </aside>
  {/snippet}
</Screen>
<Refusal {explorer} />
{#if dialog === 'keys'}<Keys {commands} close={() => (dialog = null)} />{/if}

<style>
  span { color: var(--ink-2); white-space: nowrap; }
  aside { width: 336px; padding: 16px var(--gap); border-left: 1px solid var(--line); overflow: auto; }
  @media (max-width: 899px) { aside { flex: 1; border: 0; } }
</style>
