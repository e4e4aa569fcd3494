<!-- One part beside its run, where only the text scrolls. A narrow screen has no room for both, so there the run
     follows the text, and the whole page scrolls. The teacher's view has all parts. -->
<script lang="ts">
  import {onMount} from 'svelte';
  import type {Reading} from '../../model/lesson.svelte';
  import {writeLessonState} from '../../model/lesson_attempts';
  import {currentFileOf} from '../../model/lesson_versions';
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
  const showsAll = $derived(teaching && !presenting);
  let filling = $state<number>();
  onMount(fillWindow);
  const file = $derived(currentFileOf(reading.file));
  const following = $derived(lessonsOf(library).then(all => all.find((_, i) => all[i - 1]?.file === file)));

  const turn = (by: number) => () => {
    if (lesson.parts[reading.part + by]) void reading.show(reading.part + by);
  };
  const clock = clockKeys(reading.explorer);
  const commands: Command[] = [
    {keys: ['PageDown', 'ArrowRight'], run: turn(1)},
    {keys: ['PageUp', 'ArrowLeft'], run: turn(-1)},
    {keys: ['p'], run: () => void (reading.presenting = !presenting)},
    {keys: ['Escape'], run: () => void (reading.presenting = false)},
    ...clock,
  ];
  // The arrows belong to the time slider and the diagram while one of them has the focus.
  const onKey = (event: KeyboardEvent) =>
    ((event.target as Element).closest('[role=slider], [role=application]') && handle(event, clock)) || handle(event, commands);
</script>

<svelte:head><title>{lesson.title} – Ordain</title></svelte:head>
<svelte:window onkeydown={onKey} />

<div class={['page', {presenting, all: showsAll, filled: filling !== undefined}]}>
  <Header isBare>
    <h1>{lesson.title}</h1>
    {#snippet tools()}<Tools {reading} {library} />{/snippet}
  </Header>
  <main>
    <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
    <article tabindex="0">
      {#if !reading.isOwn}
        <aside aria-label="Answers of a link">
          These answers came with a link, and are not saved.
          <a href={writeLessonState({file, attempts: {}})}>Open your own</a> or <button onclick={() => reading.claim()}>save these as yours</button>.
        </aside>
      {/if}
      {#if file !== reading.file}
        <p role="note">
          This is the earlier version of the lesson for which the link or the answers were saved.
          <a href={writeLessonState({file, part: reading.state.part, attempts: {}})}>Open the current version</a>
        </p>
      {/if}
      {#if showsAll}<p class="aim">{lesson.idea} <b>{lesson.minutes} minutes.</b> {lesson.aim}</p>{/if}
      {#each lesson.parts as part, index (index)}
        {#if showsAll || index === reading.part}<Part {reading} {part} {index} />{/if}
      {/each}
      {#if !presenting}<Summary {reading} />{/if}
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
  article { grid-area: text; position: relative; overflow-y: auto; padding: 12px 20px 8px var(--gap); outline-offset: -2px; }
  h1 { min-width: 0; font-size: 16px; font-weight: 600; white-space: nowrap; overflow: hidden; text-overflow: ellipsis; }
  .aim { margin-bottom: 12px; font-size: 17px; line-height: 24px; color: var(--ink-2); }
  aside button { text-decoration: underline; }
  aside, [role='note'] { margin-bottom: 10px; padding: 6px 10px; border-radius: 7px; font-size: 16px; background: var(--sunken); }
  :is(aside, [role='note']) + :global(section) { scroll-margin-top: 100vh; } /* keeps the note in sight above a long part */
  .page > :global(header) { min-height: 44px; }

  .filled > :global(header), .filled article, .filled main > :global(nav) { display: none; }
  .filled main { grid-template: 'run' minmax(0, 1fr) / minmax(0, 1fr); padding-left: var(--gap); }
  @media (max-width: 899px) {
    .page { height: auto; min-height: 100%; --footer: 55px; }
    main { display: flex; flex-direction: column; }
    article { overflow: visible; padding: 12px var(--gap); }
  }
</style>
