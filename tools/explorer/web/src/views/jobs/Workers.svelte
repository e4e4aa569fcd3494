<!-- Workers over time, for the whole of a job. -->
<script lang="ts">
  import {Axis} from '../../model/axis';
  import type {Explorer} from '../../model/explorer.svelte';
  import type {Fields} from '../family';
  import TimePicture from '../picture/TimePicture.svelte';
  import {drawNames, drawWorkers} from './draw';
  import {asObserved, type Job, type Work} from './attempts';

  const {explorer, job: recorded, workOf}: {explorer: Explorer; job: Job; workOf: (state: Fields) => Work} = $props();
  const {focus} = explorer;
  const job = $derived(asObserved(recorded, focus.time, focus.at!.nodes, workOf));
  const kHeight = 200; // pixels, but for the rows

  const rows = $derived([...new Set([...job.workers, ...job.attempts.map(a => a.row)])]
    .sort((a, b) => a.localeCompare(b, undefined, {numeric: true})));
  // The time before the first task gets no room, and neither does a hidden future.
  const from = $derived(Math.min(job.attempts[0]?.start ?? 0, focus.time));
  const length = $derived(Math.min((job.end - from) * 1.04, (explorer.hidden && (focus.time - from) * 1.15) || Infinity));
  const isDown = (worker: string) => focus.at!.nodes.find(n => n.node === worker)?.up === false;
</script>

<TimePicture
  {explorer}
  {rows}
  row={Math.max(20, Math.min(44, kHeight / Math.max(1, rows.length)))}
  axis={Axis.honest(focus.run!.end)}
  {from}
  to={Math.min(focus.run!.end, from + length) || focus.run!.end}
  says="Task attempts on each worker over time."
  draw={(pen, scene, at) => drawWorkers(pen, scene, at, job, focus.time)}
  names={(pen, scene, at) => drawNames(pen, scene, at, job, focus.time, isDown)}
/>
