<!-- The text on the left, its run on the right. Presenting, one part at a time is there, in large type. -->
<script lang="ts">
  import {pack, writePlace} from '../../model/address';
  import type {Reading} from '../../model/lesson.svelte';
  import type {Library} from '../../model/library';
  import {LiveRun} from '../../model/live.svelte';
  import Actions from '../../ui/Actions.svelte';
  import Cluster from '../../ui/cluster/Cluster.svelte';
  import Cut from '../../ui/Cut.svelte';
  import Header from '../../ui/Header.svelte';
  import {type Command, handle} from '../../ui/keys.svelte';
  import Timeline from '../../ui/Timeline.svelte';
  import Transport from '../../ui/Transport.svelte';
  import {timeViewsOf} from '../../views';
  import Rate from '../live/Rate.svelte';
  import Part from './Part.svelte';

  const {reading, library}: {reading: Reading; library: Library} = $props();
  const {explorer, lesson} = $derived(reading);
  const {family, player, focus} = $derived(explorer);
  const Stage = $derived(family.stage ?? Cluster), Below = $derived(family.below);
  const View = $derived(timeViewsOf(family, focus.run!, {name: 'Messages', view: Timeline})[0].view);

  let presenting = $state(false), teaching = $state(false), cutting = $state(false);
  const next = () => void reading.show(reading.part + 1), back = () => void reading.show(reading.part - 1);
  const commands: Command[] = [
    {keys: ['PageDown', 'ArrowRight'], run: next},
    {keys: ['PageUp', 'ArrowLeft'], run: back},
    {keys: ['p'], run: () => void (presenting = !presenting)},
    {keys: ['Escape'], run: () => void (presenting = false)},
    {keys: [' ', 'k'], run: () => player.toggle()},
    {keys: [','], run: () => void player.back()},
    {keys: ['.'], run: () => void player.toStep(focus.step + 1)},
  ];
  const run = $derived(lesson.runs[reading.current.run]);
  const alone = $derived(pack(run.scenario));
</script>

<svelte:head><title>{lesson.title} – Ordain</title></svelte:head>
<svelte:window onkeydown={event => handle(event, commands)} />

<div class={['page', {presenting}]}>
  <Header>
    <a class="tool" href="#/">Lessons</a>
    {#snippet tools()}
      <button class="tool" aria-pressed={teaching} onclick={() => (teaching = !teaching)}>For teachers</button>
      <button class="tool" aria-pressed={presenting} title="Show one part at a time (p)" onclick={() => (presenting = !presenting)}>Present</button>
    {/snippet}
  </Header>
  <main>
    <article>
      <h1>{lesson.title}</h1>
      <p class="idea">{lesson.idea}</p>
      {#if teaching}<p class="aim"><b>{lesson.minutes} minutes.</b> {lesson.aim}</p>{/if}
      <div class="parts">
        {#each lesson.parts as part, index (index)}<Part {reading} {part} {index} {teaching} />{/each}
      </div>
      <nav aria-label="Parts">
        <button class="act" disabled={reading.part === 0} onclick={back}>Back</button>
        <button class="act strong" disabled={reading.part === lesson.parts.length - 1} onclick={next}>Next</button>
        <span>{reading.part + 1} of {lesson.parts.length}</span>
      </nav>
    </article>
    <section class="run" aria-label="Simulation">
      <div class="seen">
        <div class="stage"><Stage {explorer} /><Actions {explorer} cut={() => (cutting = true)} /></div>
        {#if Below || explorer.live}
          <div class="below">
            {#if explorer.live}<Rate live={explorer.live} />{/if}
            {#if Below}<Below {explorer} />{/if}
          </div>
        {/if}
      </div>
      <Transport {explorer} zoomers={false}>
        {#if explorer.live}
          <button class="tool" onclick={() => void reading.again()}>Back to the simulation</button>
        {:else if library.serves}
          <button class="tool" title="Run the same servers and clients as real processes on this machine" onclick={() => void new LiveRun(explorer).run()}>Live mode</button>
        {/if}
        {#await alone then text}
          <a class="tool explore" href={writePlace({text, seed: run.seed, changes: [], step: focus.step})} title="Open this run in the full explorer">Explore</a>
        {/await}
      </Transport>
      <div class="line"><View {explorer} /></div>
      {#if explorer.live?.failed}<p class="otherwise" role="alert">{explorer.live.failed.error}</p>{/if}
      {#if explorer.live?.result}<p role="status">{explorer.live.verdict} (live mode)</p>{/if}
      {#if !focus.run!.opened.expected && !explorer.experiment.plan!.changes.length}
        <p class="otherwise" role="alert">The result of this run differs from the one that the lesson expects.</p>
      {/if}
    </section>
  </main>
</div>
{#if cutting}<Cut {explorer} close={() => (cutting = false)} />{/if}

<style>
  .page { height: 100%; display: grid; grid-template: 'head' 56px 'lesson' minmax(0, 1fr) / minmax(0, 1fr); }
  main { grid-area: lesson; display: grid; grid-template-columns: minmax(380px, 41%) minmax(0, 1fr); min-height: 0; }
  article { overflow-y: auto; padding: 32px 40px 24px 30px; border-right: 1px solid var(--line); }
  h1 { font-size: 25px; line-height: 32px; font-weight: 580; letter-spacing: -0.016em; text-wrap: balance; }
  .idea, .aim { font-size: 15px; line-height: 22px; color: var(--ink-2); margin-top: 8px; max-width: 54ch; }
  .parts { margin-top: 20px; border-left: 2px solid var(--line); }
  nav { display: flex; gap: 8px; align-items: center; padding: 20px 0 0; color: var(--ink-2); }
  nav span { margin-left: 8px; }
  a { text-decoration: none; }
  .run { display: flex; flex-direction: column; min-width: 0; min-height: 0; overflow-y: auto; padding: 12px var(--gap) 10px; }
  .seen { flex: 1 1 0; min-height: 320px; display: flex; gap: 20px; }
  .stage { flex: 1.1 1 0; min-width: 0; display: flex; flex-direction: column; }
  .stage > :global(.under:not(:has(.act))) { gap: 4px 12px; }
  .below { flex: 1 1 0; min-width: 0; overflow-y: auto; padding-top: 8px; }
  .line { flex: none; }
  .otherwise { color: var(--fault); font-weight: 600; padding-top: 8px; }

  .presenting main { grid-template-columns: minmax(380px, 46%) minmax(0, 1fr); }
  .presenting article { display: flex; flex-direction: column; padding: 48px 56px 24px; }
  .presenting :is(h1, .idea, .aim) { display: none; }
  .presenting .parts { border: 0; margin: auto 0; }
  .presenting nav { padding-top: 24px; }

  @media (max-width: 1120px) {
    .page { height: auto; display: block; padding-bottom: 112px; }
    main, .presenting main { display: flex; flex-direction: column-reverse; }
    article, .presenting article { overflow: visible; border: 0; padding: 20px var(--gap); }
    .run { position: sticky; top: 0; z-index: 2; overflow: visible; background: var(--bg); border-bottom: 1px solid var(--line); padding: 0 8px; }
    .seen { flex: none; height: min(44vh, 360px); min-height: 0; }
    .below, .line, .explore, .stage > :global(.under:not(:has(.act))) { display: none; }
  }
  @media (max-width: 1120px) and (max-height: 480px) {
    .run { position: static; }
    .seen { height: 300px; }
  }
</style>
