<!-- A lesson: its text in parts, and beside it the run that they speak of. -->
<script lang="ts">
  import {onDestroy} from 'svelte';
  import {startCore} from '../core/client';
  import type {Failed} from '../core/protocol';
  import {writeAddress} from '../model/address';
  import {asFailed} from '../model/experiment.svelte';
  import {Explorer} from '../model/explorer.svelte';
  import {Reading} from '../model/lesson.svelte';
  import type {PageProps} from '.';
  import Layout from './lesson/Layout.svelte';

  const {about, library}: PageProps = $props();
  let reading = $state.raw<Reading | null>(null);
  let failed = $state.raw<Failed | null>(null);
  let explorer: Explorer | undefined;
  onDestroy(() => explorer?.close());

  async function open(file: string, part: number) {
    try {
      explorer ??= new Explorer(await startCore());
      const opened = await Reading.open(file, library, explorer);
      await opened.show(part);
      reading = opened;
      failed = null;
    } catch (error) {
      failed = asFailed(error);
    }
  }
  $effect(() => void open(about.get('file') ?? '', Number(about.get('part') ?? 1) - 1));
  $effect(() => {
    if (reading) history.replaceState(null, '', writeAddress('lesson', {file: reading.file, part: `${reading.part + 1}`}));
  });
</script>

{#if failed}
  <main class="failed">
    <h1>Cannot open this lesson</h1>
    <p>{failed.place ? `${failed.place}: ` : ''}{failed.error}</p>
    <p><a href="#/">All lessons</a></p>
  </main>
{:else if reading}
  <Layout {reading} {library} />
{/if}

<style>
  .failed { max-width: 60ch; padding: 72px var(--gap); margin: auto; }
  h1 { font-size: 25px; line-height: 32px; font-weight: 580; margin-bottom: 10px; }
  p { margin-top: 8px; }
</style>
