<!-- The executors of a program over resilient datasets, over time. -->
<script lang="ts">
  import type {Explorer} from '../../model/explorer.svelte';
  import Workers from '../jobs/Workers.svelte';
  import {factsOf} from '../picture/facts';
  import {programOf, workOf} from './program';

  const {explorer}: {explorer: Explorer} = $props();
  const {run} = $derived(explorer.focus);
</script>

<Workers {explorer} job={programOf(factsOf(run!), run!.end).job} {workOf} />
