<!-- A run or a playground: opened from what the address says; the address then follows the reader to each place.
     Each change of the run is an entry of the browser's history, which opens as a link does. -->
<script lang="ts">
  import {startCore} from '../core/client';
  import type {Failed} from '../core/protocol';
  import {readAddress, readPlace, writePlace} from '../model/address';
  import {Explorer} from '../model/explorer.svelte';
  import {asFailed, type Plan} from '../model/experiment.svelte';
  import {claimAddress, recordAddress} from '../model/history';
  import Header from '../ui/Header.svelte';
  import {familyOf} from '../views';
  import type {PageProps} from './props';
  import Layout from './run/Layout.svelte';
  import ProgramError from './run/ProgramError.svelte';
  import {addressOf, visit, type Visit} from './run/visit';

  const {about, library}: PageProps = $props();
  const kSettled = 250; // ms until the address follows: browsers allow only so many changes

  const asked = $derived(String(about) ? about : (library.first ?? about)), place = $derived(readPlace(asked));
  let shown = $state.raw<Visit>(), failed = $state.raw<Failed>();
  let showsDetails = $state(false); // the drawer stays open when the browser goes back
  let listed: Plan | null; // the run of the current history entry

  // Returns the function that closes it.
  function open(address: URLSearchParams): () => void {
    const {page} = readAddress(location.hash), started = startCore().then(core => new Explorer(core, familyOf, address.has('lesson')));
    let isCurrent = true;
    if (address.has('lesson') && !address.has('text')) claimAddress(); // the challenge starts without anyone's actions
    shown = failed = undefined;
    started.then(async explorer => {
      const opened = await visit(explorer, page, address, library);
      if (isCurrent) [shown, listed] = [opened, explorer.experiment.plan];
    }).catch(error => isCurrent && (failed = asFailed(error)));
    return () => {
      isCurrent = false;
      started.then(explorer => explorer.close(), () => {});
    };
  }
  $effect(() => open(asked));

  $effect(() => {
    if (!shown) return;
    const {experiment: {plan}, player, pending} = shown.explorer;
    if (pending || (player.playing && listed === plan)) return;
    const here = addressOf(shown);
    if (listed !== plan) recordAddress(here, 'pushState');
    listed = plan;
    const later = setTimeout(() => recordAddress(here), kSettled);
    return () => clearTimeout(later);
  });
</script>

{#if failed}
  <main class="failed">
    <h1>Cannot open this run</h1>
    {#if library.program}
      <ProgramError {failed} />
      <button class="act strong" onclick={() => location.reload()}>Rerun</button>
    {:else}
      <p>{failed.place ? `${failed.place}: ` : ''}{failed.error}</p>
      {#if failed.suggestion}<p>{failed.suggestion}</p>{/if}
    {/if}
    <p class="ways">
      {#if place.changes.length}<a href={writePlace({...place, changes: []})}>Open it without the changes</a>{/if}
      {#if failed.place && (place.scenario ?? place.text)}<a href={writePlace(place, 'edit')}>Edit the scenario</a>{/if}
      <a href="#/">Home</a>
    </p>
  </main>
{:else if shown}
  {#key shown}<Layout visit={shown} {library} bind:showsDetails />{/key}
{:else}
  <Header />
  <p class="waiting" role="status">{library.program ? 'Building and running' : 'Simulating'}…</p>
{/if}

<style>
  .failed { max-width: 80ch; padding: 72px var(--gap); margin: auto; }
  h1 { font-size: 25px; line-height: 32px; font-weight: 580; margin-bottom: 10px; }
  p { margin-top: 8px; }
  .ways { display: flex; flex-wrap: wrap; gap: 8px 20px; }
  .waiting { padding: 24px var(--gap); color: var(--ink-2); animation: late 0.4s step-end; } /* short runs need no words */
  @keyframes late { from { opacity: 0; } }
</style>
