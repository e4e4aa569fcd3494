<!-- The buttons that turn the page. After the last part, they lead to the next lesson. -->
<script lang="ts">
  import {writeAddress} from '../../model/address';
  import type {Reading} from '../../model/lesson.svelte';
  import type {LessonEntry} from '../../model/shelf';

  const {reading, following}: {reading: Reading; following: Promise<LessonEntry | undefined>} = $props();
  const {part, lesson} = $derived(reading);
</script>

<nav aria-label="Parts">
  <button class="act" disabled={part === 0} onclick={() => reading.show(part - 1)}>Previous</button>
  {#if part < lesson.parts.length - 1}
    <button class={['act', {strong: !reading.isOpen(part)}]} onclick={() => reading.show(part + 1)}>Next</button>
  {:else}
    {#await following then next}
      <a class={['act', {strong: !reading.isOpen(part)}]} href={next ? writeAddress('lesson', {file: next.file}) : '#/'} title={next?.title}
        >{next ? 'Next lesson' : 'All lessons'}</a
      >
    {/await}
  {/if}
  <span>{part + 1} of {lesson.parts.length}</span>
</nav>

<style>
  nav {
    grid-area: nav; position: sticky; bottom: 0; z-index: 3; display: flex; gap: 8px; align-items: center;
    padding: 8px 8px 10px var(--gap); font-size: 16px; border-top: 1px solid var(--line); background: var(--bg); color: var(--ink-2);
  }
  .act { height: 36px; font-size: inherit; }
  a { display: inline-flex; align-items: center; text-decoration: none; }
  span { flex: 1; white-space: nowrap; }
  @media (max-width: 899px) { nav { order: 1; height: var(--footer); } }
</style>
