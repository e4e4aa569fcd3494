<!-- The tasks that were started more than once, and why. -->
<script lang="ts">
  import {type Attempt, type Job, lostWith, repeatedAt} from './attempts';

  interface Props {
    job: Job;
    since?: number;
    time: number;
    name?: (attempt: Attempt) => string;
  }
  const {job, since = 0, time, name = a => a.name}: Props = $props();
  const kMost = 5;
  const repeated = $derived(repeatedAt(job, since, time));
  const how = {runs: 'running', done: 'completed', stopped: 'cancelled', crashed: 'lost'};
  const actual = {waiting: 'awaiting its input', finished: 'completed but not recorded', absent: 'not running'};
  const withWhom = (worker?: string) => (worker ? `lost with ${worker}` : 'restarted');
</script>

{#if repeated.length}
  <ul class="detail" aria-label="Repeated tasks">
    {#each repeated.slice(0, kMost) as a, i (i)}
      <li>
        <b>{name(a)}</b>: {a.reason === 'backup' ? `${a.note} task` : withWhom(lostWith(job, a))},
        {a.actually ? actual[a.actually] : a.end <= time ? how[a.how] : how.runs} on {a.worker}
      </li>
    {/each}
    {#if repeated.length > kMost}<li>and {repeated.length - kMost} earlier</li>{/if}
  </ul>
{/if}

<style>
  ul { list-style: none; padding: 0; font-size: max(16px, 0.85em); color: var(--ink-2); }
  b { font-weight: 620; color: var(--ink); }
</style>
