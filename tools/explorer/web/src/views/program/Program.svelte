<!-- The variables, logs and facts that a user's program reports, and the last lines of one server's standard error. -->
<script lang="ts">
  import {listOf} from '../../core/lists';
  import type {Explorer} from '../../model/explorer.svelte';
  import Tabs from '../../ui/panel/Tabs.svelte';
  import type {Fields} from '../family';
  import States from '../generic/States.svelte';
  import Logs from '../log/Logs.svelte';
  import Reports from './Reports.svelte';

  const {explorer}: {explorer: Explorer} = $props();
  const fields = $derived(explorer.focus.at!.nodes.find(n => n.node === explorer.subject)?.state as Fields | undefined);
  const lines = $derived(listOf(fields?.last_log_lines).items);
  const hasVariables = $derived(explorer.focus.at!.nodes.some(({state}) => (state as Fields | null)?.variables));
  const tabs = $derived([{name: 'variables', title: 'Variables'}, {name: 'reports', title: `${explorer.family.log ? 'Logs' : 'Facts'} and output`}]);
  let tab = $state('variables');
</script>

{#snippet reports()}
  <Reports {explorer} />
  {#if explorer.family.log}<Logs {explorer} />{/if}
  <h2>Standard error of {explorer.subject}</h2>
  <pre>{lines.length ? lines.join('\n') : '(nothing so far)'}</pre>
{/snippet}

{#if hasVariables}
  <Tabs {tabs} chosen={tab} choose={name => (tab = name)}>
    {#if tab === 'variables'}<States {explorer} />{:else}{@render reports()}{/if}
  </Tabs>
{:else}{@render reports()}{/if}

<style>
  h2 { margin-top: 14px; }
  pre { margin: 4px 0 8px; font: 12px/17px var(--mono); color: var(--ink-2); white-space: pre-wrap; overflow-wrap: anywhere; }
</style>
