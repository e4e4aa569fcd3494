<!-- A playground: a system's idle cluster, a lesson's challenge, or the story in a link. The address
     follows the story, so that a reload keeps it and Back returns to the state before a change. -->
<script lang="ts">
  import {onDestroy, untrack} from 'svelte';
  import {startCore} from '../core/client';
  import type {Failed} from '../core/protocol';
  import {pack, unpack, writeAddress} from '../model/address';
  import {type Challenge, loadChallenge} from '../model/challenge';
  import {asFailed} from '../model/experiment.svelte';
  import {recordAddress} from '../model/history';
  import {Playground} from '../model/play/playground.svelte';
  import {playgroundFile} from '../model/play/systems';
  import Header from '../ui/Header.svelte';
  import type {PageProps} from '.';
  import Layout from './play/Layout.svelte';

  const {about, library}: PageProps = $props();
  let shown = $state.raw<{playground: Playground; challenge?: Challenge; revision: number}>();
  let failed = $state.raw<Failed>();
  let latest: URLSearchParams | undefined;

  function close() {
    shown?.playground.explorer.close();
    latest = shown = failed = undefined;
  }
  async function open(asked: URLSearchParams) {
    untrack(close);
    latest = asked;
    let playground: Playground | undefined;
    try {
      const core = await startCore(), lesson = asked.get('lesson'), packed = asked.get('text');
      playground = new Playground(core, Boolean(lesson));
      const challenge = lesson ? await loadChallenge(library, lesson, core) : undefined;
      if (challenge) {
        if (!(await playground.open(challenge.scenario))) throw playground.failed;
        playground.start = {entries: playground.story.length, time: playground.time};
      }
      if (packed || !challenge) {
        const text = await (packed ? unpack(packed) : library.text(playgroundFile(asked.get('system') ?? 'raft')));
        if (!(await playground.open(text))) throw playground.failed;
      }
      if (latest === asked) shown = {playground, challenge, revision: playground.revision};
    } catch (error) {
      if (latest === asked) failed = asFailed(error);
    }
    if (shown?.playground !== playground) playground?.explorer.close();
  }
  $effect(() => void open(about));
  onDestroy(close);

  async function address(): Promise<string> {
    const lesson = about.get('lesson') ?? undefined, {scenario} = await shown!.playground.saved();
    return writeAddress('play', {lesson, text: await pack(scenario)});
  }
  $effect(() => {
    if (!shown || shown.playground.revision === shown.revision) return;
    let current = true;
    void untrack(address).then(here => current && here !== location.hash && recordAddress(here, 'pushState'));
    return () => (current = false);
  });
</script>

{#if shown}
  {#key shown}
    <Layout playground={shown.playground} challenge={shown.challenge} {address} paused={about.has('text') || about.has('lesson')} />
  {/key}
{:else}
  <Header />
  <main>
    {#if failed}
      <h1>Cannot open this playground</h1>
      <p>{[failed.place, failed.error, failed.suggestion].filter(Boolean).join(': ')}</p>
      <a href="#/">Home</a>
    {:else}<p role="status">Starting the cluster…</p>{/if}
  </main>
{/if}

<style>
  main { display: grid; gap: 10px; max-width: 60ch; padding: 72px var(--gap); margin: auto; }
  h1 { font-size: 25px; line-height: 32px; font-weight: 580; }
</style>
