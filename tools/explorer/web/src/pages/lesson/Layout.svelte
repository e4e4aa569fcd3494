<!-- The text beside its run, or below it on a narrow screen. Only the text scrolls, so the pictures and
     the buttons that turn the page stay in sight. Presenting shows one part at a time, in large type. -->
<script lang="ts">
  import {onMount} from 'svelte';
  import type {Reading} from '../../model/lesson.svelte';
  import type {Library} from '../../model/library';
  import {lessonsOf} from '../../model/shelf';
  import Header from '../../ui/Header.svelte';
  import {type Command, handle} from '../../ui/keys.svelte';
  import {fillWindow} from '../../ui/scale.svelte';
  import {clockKeys} from '../run/keys';
  import Footer from './Footer.svelte';
  import Part from './Part.svelte';
  import Pictures from './Pictures.svelte';
  import Summary from './Summary.svelte';
  import Tools from './Tools.svelte';

  const {reading, library}: {reading: Reading; library: Library} = $props();
  const {lesson, presenting, teaching} = $derived(reading);
  let filling = $state<number>();
  onMount(fillWindow);
  const following = $derived(lessonsOf(library).then(all => all.find((_, i) => all[i - 1]?.file === reading.file)));

  const turn = (by: number) => () => {
    if (lesson.parts[reading.part + by]) void reading.show(reading.part + by);
  };
  const commands: Command[] = [
    {keys: ['PageDown', 'ArrowRight'], run: turn(1)},
    {keys: ['PageUp', 'ArrowLeft'], run: turn(-1)},
    {keys: ['p'], run: () => void (reading.presenting = !presenting)},
    {keys: ['Escape'], run: () => void (reading.presenting = false)},
    ...clockKeys(reading.explorer),
  ];
</script>

<svelte:head><title>{lesson.title} – Ordain</title></svelte:head>
<svelte:window onkeydown={event => handle(event, commands)} />

<div class={['page', {presenting, filled: filling !== undefined}]}>
  <Header isBare={presenting}>
    {#if presenting}<span class="all" aria-hidden="true">{lesson.title}</span>{:else}<a class="tool all" href="#/">Lessons</a>{/if}
    {#snippet tools()}<Tools {reading} {library} />{/snippet}
  </Header>
  <main>
    <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
    <article tabindex="0">
      <h1 class={{sr: presenting}}>{lesson.title}</h1>
      <p class="idea">{lesson.idea}</p>
      {#if teaching}<p class="idea"><b>{lesson.minutes} minutes.</b> {lesson.aim}</p>{/if}
      <div class="parts">
        {#each lesson.parts.slice(0, reading.lastShown + 1) as part, index (index)}<Part {reading} {part} {index} />{/each}
      </div>
      {#if !presenting}<Summary {reading} {library} />{/if}
    </article>
    <Footer {reading} {following} />
    <Pictures {reading} bind:filling />
  </main>
</div>

<style>
  .page { height: 100%; display: grid; grid-template: 'head' auto 'lesson' minmax(0, 1fr) / minmax(0, 1fr); }
  main {
    grid-area: lesson; display: grid; min-height: 0;
    grid-template: 'text run' minmax(0, 1fr) 'nav run' auto / clamp(340px, 36%, 600px) minmax(0, 1fr);
  }
  article { grid-area: text; position: relative; overflow-y: auto; padding: 28px 32px 20px var(--gap); outline-offset: -2px; }
  h1 { font-size: 25px; line-height: 32px; font-weight: 580; letter-spacing: -0.016em; text-wrap: balance; }
  .idea { font-size: 15px; line-height: 22px; color: var(--ink-2); margin-top: 8px; max-width: 54ch; }
  .parts { margin-top: 20px; border-left: 2px solid var(--line); }
  a { text-decoration: none; }

  .page > :global(header) { min-height: 44px; }

  .presenting main { grid-template-columns: clamp(340px, 35%, 760px) minmax(0, 1fr); }
  .presenting .all { font-size: 16px; font-weight: 600; }
  .presenting article { display: flex; flex-direction: column; padding: 12px 24px 12px var(--gap); }
  .presenting .idea { display: none; }
  .presenting .parts { border: 0; margin: auto 0; }

  @media (max-width: 1120px) {
    article { padding: 20px 20px 16px var(--gap); }
    h1 { font-size: 21px; line-height: 27px; }
  }
  @media (max-width: 899px) {
    main, .presenting main { grid-template: 'run' auto 'text' minmax(0, 1fr) 'nav' auto / minmax(0, 1fr); }
    article, .presenting article { padding: 12px var(--gap); }
    .parts { margin-top: 10px; }
  }
  @media (max-width: 479px) { .all { display: none; } }
  .filled > :global(header), .filled article, .filled main > :global(nav) { display: none; }
  .filled main { grid-template: 'run' minmax(0, 1fr) / minmax(0, 1fr); padding-left: var(--gap); }
  /* Too low to share, as when magnified: the whole page scrolls. */
  @media (max-width: 899px) and (max-height: 600px) {
    .page { height: auto; }
    main { display: flex; flex-direction: column; }
    article { overflow: visible; }
  }
</style>
