<!-- What was begun more than once, and why. -->
<script lang="ts">
  import {type Attempt, type Job, lostWith, repeatedAt} from './attempts';

  interface Props {
    job: Job;
    since?: number;
    time: number;
    most?: number; // rows
    name?: (attempt: Attempt) => string;
  }
  const {job, since = 0, time, most = 7, name = a => a.name}: Props = $props();
  const repeated = $derived(repeatedAt(job, since, time));
  const how = {runs: 'running', done: 'completed', stopped: 'cancelled', crashed: 'lost'};
  const withWhom = (worker?: string) => (worker ? `lost with ${worker}` : 'output lost');
</script>

<table>
  <thead><tr><th scope="col">Repeated task</th><th scope="col">Reason</th><th scope="col">Node</th><th scope="col">State</th></tr></thead>
  <tbody>
    {#each repeated.slice(0, most) as a, i (i)}
      <tr>
        <th scope="row">{name(a)}</th>
        <td>{a.reason === 'backup' ? `${a.note} task` : withWhom(lostWith(job, a))}</td>
        <td>{a.worker}</td>
        <td>{a.end <= time ? how[a.how] : how.runs}</td>
      </tr>
    {:else}
      <tr><td colspan="4">None so far.</td></tr>
    {/each}
  </tbody>
</table>
{#if repeated.length > most}<p>and {repeated.length - most} earlier</p>{/if}

<style>
  table { border-collapse: collapse; width: 100%; margin-top: 8px; font-size: 13.5px; }
  th, td { text-align: left; font-weight: 400; line-height: 18px; height: 30px; padding: 3px 12px 3px 0; color: var(--ink-2); }
  th, td { border-bottom: 1px solid var(--line); }
  thead th { font-size: 12px; }
  tbody th { font-weight: 620; color: var(--ink); white-space: nowrap; }
  p { font-size: 13px; color: var(--ink-2); margin-top: 6px; }
</style>
