<!-- All that a node holds, with what this step changed in it. -->
<script lang="ts">
  import type {At} from '../../core/protocol';
  import type {Explorer} from '../../model/explorer.svelte';
  import Branch from './Branch.svelte';

  const {explorer}: {explorer: Explorer} = $props();
  const {focus} = explorer;
  const name = $derived(explorer.subject);
  // The states with names and units, after and before the step. The previous ones stay until they arrive.
  let states = $state.raw<At[]>([]);
  $effect(() => {
    const {run, at, before} = focus;
    let isCurrent = true;
    void Promise.all([at!, before!].map(({step}) => run!.source.at(step, true))).catch(() => []).then(both => isCurrent && (states = both));
    return () => (isCurrent = false);
  });
  const [now, was] = $derived(states.map(({nodes}) => nodes.find(n => n.node === name)));
</script>

<p class="who">{name}{#if now && !now.up}<span>{' is down: this is its state before the crash'}</span>{/if}</p>
{#if now && typeof now.state === 'object' && now.state}
  <Branch value={now.state} before={was?.state ?? null} open />
{/if}

<style>
  .who { font-weight: 600; margin-bottom: 8px; }
  span { font-weight: 400; color: var(--ink-2); }
</style>
