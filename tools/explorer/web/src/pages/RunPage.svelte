<!-- One run: opened from what the address says; the address then follows the reader to each place. -->
<script lang="ts">
  import {onDestroy} from 'svelte';
  import {startCore} from '../core/client';
  import type {Failed} from '../core/protocol';
  import {readPlace, unpack, writePlace} from '../model/address';
  import {Explorer} from '../model/explorer.svelte';
  import {asFailed} from '../model/experiment.svelte';
  import Header from '../ui/Header.svelte';
  import type {PageProps} from '.';
  import Layout from './run/Layout.svelte';

  const {about, library}: PageProps = $props();
  const kFirst = 'raft/leader_crash.json';
  const kSettled = 250; // ms until the address follows: browsers allow only so many changes

  let explorer = $state.raw<Explorer | null>(null);
  let failed = $state.raw<Failed | null>(null);
  onDestroy(() => explorer?.close());

  async function open(asked: URLSearchParams) {
    const place = readPlace(asked.size ? asked : (library.first ?? asked));
    try {
      const file = place.scenario ?? (place.text ? undefined : kFirst);
      const scenario = place.text ? await unpack(place.text) : await library.text(file!);
      explorer ??= new Explorer(await startCore());
      const {seed, changes, text: packed, step, node} = place;
      await explorer.open({file, packed, scenario, seed, changes}, step, node);
      failed = explorer.experiment.failed;
    } catch (error) {
      failed = asFailed(error);
    }
  }
  $effect(() => void open(about));

  const here = $derived(explorer?.experiment.plan && !explorer.player.playing ? writePlace(explorer.place) : null);
  $effect(() => {
    if (!here) return;
    const later = setTimeout(() => history.replaceState(null, '', here), kSettled);
    return () => clearTimeout(later);
  });
</script>

{#if explorer?.focus.at}
  <Layout {explorer} {library} />
{:else if failed}
  <main class="failed">
    <h1>Cannot open this run</h1>
    <p>{failed.place ? `${failed.place}: ` : ''}{failed.error}</p>
    {#if failed.suggestion}<p>{failed.suggestion}</p>{/if}
    <p><a href="#/">Home</a></p>
  </main>
{:else}
  <Header />
  <p class="waiting" role="status">Simulating…</p>
{/if}

<style>
  .failed { max-width: 60ch; padding: 72px var(--gap); margin: auto; }
  h1 { font-size: 25px; line-height: 32px; font-weight: 580; margin-bottom: 10px; }
  p { margin-top: 8px; }
  .waiting { padding: 24px var(--gap); color: var(--ink-2); animation: late 0.4s step-end; } /* short runs need no words */
  @keyframes late { from { opacity: 0; } }
</style>
