<!-- What one wants to know of this place: why it failed, this step and its cause, a node's state. -->
<script lang="ts">
  import type {Explorer} from '../../model/explorer.svelte';
  import Log from './Log.svelte';
  import Properties from './Properties.svelte';
  import Step from './Step.svelte';
  import Tabs from './Tabs.svelte';
  import Tree from './Tree.svelte';
  import Why from './Why.svelte';

  const {explorer}: {explorer: Explorer} = $props();
  const violated = $derived(explorer.focus.run!.opened.violations.length > 0);
  const warnings = $derived(explorer.experiment.plan?.changes.length ? explorer.focus.run!.opened.warnings : []); // settings that did nothing
  const tabs = $derived([
    ...(violated ? [{name: 'why', title: 'Why it failed'}] : []),
    {name: 'events', title: 'Events'},
    {name: 'step', title: 'This step'},
    {name: 'state', title: 'State'},
  ]);
  const tab = $derived(tabs.some(t => t.name === explorer.tab) ? explorer.tab : tabs[0].name);
</script>

<Properties {explorer} />
{#each warnings as warning, i (i)}<p role="status">Warning: {warning}.</p>{/each}
<Tabs {tabs} chosen={tab} choose={name => (explorer.tab = name)}>
  {#if tab === 'why'}<Why {explorer} />
  {:else if tab === 'events'}<Log {explorer} />
  {:else if tab === 'state'}<Tree {explorer} />
  {:else}<Step {explorer} />{/if}
</Tabs>

<style>
  p { background: var(--sunken); border-radius: 9px; padding: 8px 10px; margin-bottom: 10px; }
</style>
