<!-- A lesson: its text in parts, and beside it the run that they speak of. The address follows the
     reader, so that a link, Back and a reload restore the part, the answers and the changes. -->
<script lang="ts">
  import {onDestroy, untrack} from 'svelte';
  import {startCore} from '../core/client';
  import type {Failed} from '../core/protocol';
  import {asFailed} from '../model/experiment.svelte';
  import {Explorer} from '../model/explorer.svelte';
  import {claimAddress, isOwnAddress, recordAddress} from '../model/history';
  import {Reading} from '../model/lesson.svelte';
  import {writeLessonState} from '../model/lesson_attempts';
  import {stateOfLink} from '../model/lesson_versions';
  import {migrateProgress, ownState} from '../model/progress';
  import Header from '../ui/Header.svelte';
  import {familyOf} from '../views';
  import type {PageProps} from './props';
  import Layout from './lesson/Layout.svelte';

  const {about, library}: PageProps = $props();
  const kSettled = 250; // ms until the address follows a step: browsers allow only so many changes
  let reading = $state.raw<Reading | null>(null);
  let failed = $state.raw<Failed | null>(null);
  let explorer: Explorer | undefined, opens = 0;
  function close() {
    ++opens;
    explorer?.close();
  }
  onDestroy(close);

  async function open(asked: URLSearchParams) {
    close();
    const mine = opens, isOwn = isOwnAddress();
    reading = failed = null;
    try {
      const linked = await stateOfLink(asked, library);
      await migrateProgress(linked.file, library);
      const core = await startCore();
      if (mine !== opens) return core.close();
      const own = ownState(linked, isOwn);
      const opened = await Reading.open(own ?? linked, library, (explorer = new Explorer(core, familyOf)), !!own);
      if (mine === opens) reading = opened;
    } catch (error) {
      if (mine === opens) failed = asFailed(error);
    }
  }
  $effect(() => {
    const asked = about;
    untrack(() => void open(asked));
  });

  $effect(() => {
    const plan = reading?.explorer.experiment.plan;
    if (plan) untrack(() => reading!.adopt(plan));
  });
  const here = $derived(reading && writeLessonState(reading.state));
  const work = $derived(reading && writeLessonState({...reading.state, step: undefined}));
  const write = () => here && recordAddress(here);
  $effect(() => {
    if (work) untrack(write);
  });
  $effect(() => {
    const later = here ? setTimeout(write, kSettled) : undefined;
    return () => clearTimeout(later);
  });
  $effect(() => {
    if (reading?.isOwn) claimAddress();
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
{:else}
  <Header />
{/if}

<style>
  .failed { max-width: 60ch; padding: 72px var(--gap); margin: auto; }
  h1 { font-size: 25px; line-height: 32px; font-weight: 580; margin-bottom: 10px; }
  p { margin-top: 8px; }
</style>
