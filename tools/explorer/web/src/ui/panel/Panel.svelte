<!-- What one wants to know of this place: why it failed, this step and its cause, a node's state. -->
<script lang="ts">
  import type {Explorer} from '../../model/explorer.svelte';
  import Checks from './Checks.svelte';
  import Difference from './Difference.svelte';
  import Step from './Step.svelte';
  import Tabs from './Tabs.svelte';
  import Tree from './Tree.svelte';
  import Why from './Why.svelte';

  const {explorer}: {explorer: Explorer} = $props();
  const violated = $derived(explorer.focus.run!.opened.violations.length > 0);
  const tabs = $derived([
    ...(violated ? [{name: 'why', title: 'Why it failed'}] : []),
    {name: 'step', title: 'This step'},
    {name: 'state', title: 'State'},
    ...(violated ? [] : [{name: 'checks', title: 'Properties'}]),
  ]);
  const tab = $derived(tabs.some(t => t.name === explorer.tab) ? explorer.tab : tabs[0].name);
</script>

<Difference {explorer} />
<Tabs {tabs} chosen={tab} choose={name => (explorer.tab = name)}>
  {#if tab === 'why'}
    <Why {explorer} />
    <details><summary>All checked properties</summary><Checks {explorer} /></details>
  {:else if tab === 'checks'}<Checks {explorer} />
  {:else if tab === 'state'}<Tree {explorer} />
  {:else}<Step {explorer} />{/if}
</Tabs>

<style>
  details { margin-top: 16px; border-top: 1px solid var(--line); padding-top: 10px; }
  summary { cursor: pointer; color: var(--ink-2); line-height: 24px; }
</style>
