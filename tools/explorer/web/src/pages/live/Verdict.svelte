<!-- What the properties say of what the processes did, and what the simulator makes of the same scenario. -->
<script lang="ts">
  import {writePlace} from '../../model/address';
  import type {Explorer} from '../../model/explorer.svelte';
  import type {Figure, LiveResult} from '../../model/live.svelte';
  import Icon from '../../ui/Icon.svelte';
  import Checks from '../../ui/panel/Checks.svelte';

  const {explorer, result}: {explorer: Explorer; result: LiveResult} = $props();
  const plan = $derived(explorer.experiment.plan!), {operations: ops} = $derived(result);
  const [broken] = $derived(result.violations);
  const twin = $derived(writePlace({scenario: plan.file, text: plan.packed, seed: plan.seed, changes: plan.changes}));

  const kUnits = {number: 1, tenths: 10, halves: 2, ns: 1e6};
  const text = (value: number, unit: Figure['unit']) => (value / kUnits[unit]).toLocaleString('en', {maximumFractionDigits: 1});
  const range = ({least, most, unit}: Figure) => (least === most ? text(least, unit) : `${text(least, unit)} to ${text(most, unit)}`);
  const outside = ({least, most, real}: Figure) => real < least || real > most;
</script>

<p class={['verdict', broken ? 'bad' : 'good']} role="status">
  <Icon name={broken ? 'warning' : 'check'} />
  {explorer.live!.verdict}
</p>
{#if broken}<p>{broken.reason}</p>{/if}
{#if result.undecided}<p>Undecided: the run was stopped early.</p>{/if}
<p>
  Operations: {(ops.ok + ops.failed).toLocaleString('en')} completed{ops.indeterminate ? `, ${ops.indeterminate.toLocaleString('en')} with unknown outcome` : ''}.
</p>
<p><a class="act" href={twin}>Open in the simulator</a></p>
{#if result.simulated}
  {const {figures, runs, remark} = $derived(result.simulated)}
  <table>
    <caption>Compared with {runs} simulated runs</caption>
    <thead><tr><th scope="col"><span class="sr">Metric</span></th><th scope="col">Simulated</th><th scope="col">Live</th></tr></thead>
    <tbody>
      {#each figures as figure (figure.name)}
        <tr>
          <th scope="row">{figure.name}{figure.unit === 'ns' ? ' (ms)' : ''}</th>
          <td>{range(figure)}</td>
          <td class={{out: outside(figure)}}>{text(figure.real, figure.unit)}</td>
        </tr>
      {/each}
    </tbody>
  </table>
  <p class="small">{remark}</p>
{/if}
<details><summary>All checked properties</summary><Checks {explorer} /></details>

<style>
  p { margin-top: 10px; line-height: 20px; color: var(--ink-2); }
  .verdict { display: flex; gap: 8px; align-items: center; font-size: 17px; line-height: 24px; font-weight: 620; margin: 0; }
  .good { color: var(--good); }
  .bad { color: var(--fault); }
  a { display: inline-block; line-height: 30px; text-decoration: none; }
  table { width: 100%; border-collapse: collapse; margin-top: 20px; font-size: 13px; line-height: 18px; }
  caption { text-align: left; font-size: 12px; font-weight: 600; color: var(--ink-2); padding-bottom: 6px; }
  th, td { padding: 5px 0 5px 8px; border-top: 1px solid var(--line); text-align: right; font-weight: 400; }
  th { color: var(--ink-2); }
  th:first-child { text-align: left; padding-left: 0; }
  .out { font-weight: 650; text-decoration: underline; text-underline-offset: 3px; }
  .small { font-size: 13px; line-height: 19px; }
  details { margin-top: 16px; border-top: 1px solid var(--line); padding-top: 10px; }
  summary { cursor: pointer; color: var(--ink-2); line-height: 24px; }
</style>
