<!-- A scenario's servers and clients as real processes on this machine. Until somebody starts them, the page
     shows the same run as the simulator begins it. -->
<script lang="ts">
  import {onDestroy} from 'svelte';
  import {startCore} from '../core/client';
  import type {Failed} from '../core/protocol';
  import {readPlace, unpack} from '../model/address';
  import {asFailed} from '../model/experiment.svelte';
  import {Explorer} from '../model/explorer.svelte';
  import Header from '../ui/Header.svelte';
  import {familyOf} from '../views';
  import type {PageProps} from './props';
  import Layout from './live/Layout.svelte';

  const {about, library}: PageProps = $props();
  const kFirst = 'raft/for_real.json';

  let explorer = $state.raw<Explorer | null>(null);
  let failed = $state.raw<Failed | null>(null);
  onDestroy(() => explorer?.close());

  async function open(asked: URLSearchParams) {
    const {scenario: file = kFirst, text: packed, seed, changes} = readPlace(asked);
    try {
      const scenario = packed ? await unpack(packed) : await library.text(file);
      const opened = new Explorer(await startCore(), familyOf);
      await opened.open({file: packed ? undefined : file, packed, scenario, seed, changes}, 0);
      failed = opened.experiment.failed;
      explorer?.close();
      explorer = opened;
    } catch (error) {
      failed = asFailed(error);
    }
  }
  $effect(() => void open(about));
</script>

{#if failed}
  <main class="failed">
    <h1>Cannot run this scenario</h1>
    <p>{[failed.place, failed.error, failed.suggestion].filter(Boolean).join(': ')}</p>
    <p><a href="#/">Home</a></p>
  </main>
{:else if explorer?.focus.at}
  {#key explorer}<Layout {explorer} {library} />{/key}
{:else}
  <Header />
{/if}

<style>
  .failed { max-width: 60ch; padding: 72px var(--gap); margin: auto; }
  h1 { font-size: 25px; line-height: 32px; font-weight: 580; margin-bottom: 10px; }
  p { margin-top: 8px; }
</style>
