<!-- The lessons in reading order, and how far the reader is in each. -->
<script lang="ts">
  import {writeAddress} from '../../model/address';
  import {progress} from '../../model/progress';
  import type {LessonEntry} from '../../model/shelf';
  import Icon from '../../ui/Icon.svelte';
  import {kComparisons} from '../compare/comparisons';
  import {kPictures} from './pictures';

  const {lessons}: {lessons: LessonEntry[]} = $props();
  const seen = progress();
  const stem = ({file}: LessonEntry) => /([^/]+)\.md$/.exec(file)![1];
</script>

<nav aria-label="Comparisons">
  Comparisons:
  {#each kComparisons as {view, title, idea} (view)}<a class="act" href={writeAddress('compare', {view})} title={idea}>{title}</a>{/each}
</nav>
<ol>
  {#each lessons as lesson, i (lesson.file)}
    {const own = $derived(seen[lesson.file])}
    <li>
      <a href={writeAddress('lesson', {file: lesson.file})}>
        <span class="number" aria-hidden="true">{i + 1}</span>
        <!-- eslint-disable-next-line svelte/no-at-html-tags -- our own shapes -->
        <svg viewBox="0 0 76 44" aria-hidden="true">{@html kPictures[stem(lesson)] ?? kPictures.any}</svg>
        <span><span class="title">{lesson.title}</span><span class="idea">{lesson.idea}</span></span>
        {#if own?.done}<span class="at done"><Icon name="check" size={14} /><span>done</span></span>
        {:else if own}<span class="at begun">{own.position ? `part ${own.position.join(' of ')}` : 'begun'}</span>
        {:else if lesson.minutes}<span class="at">{lesson.minutes} min</span>{/if}
      </a>
    </li>
  {/each}
</ol>

<style>
  ol { list-style: none; padding: 0; margin-top: 18px; max-width: 860px; }
  nav { display: flex; flex-wrap: wrap; align-items: center; gap: 6px 8px; margin-top: 14px; color: var(--ink-2); }
  nav a { display: inline-flex; align-items: center; text-decoration: none; }
  li a {
    display: grid; grid-template-columns: 24px 76px minmax(0, 1fr) auto; gap: 0 16px; align-items: center;
    padding: 9px 12px; margin: 0 -12px; border-radius: 9px; min-height: 64px; text-decoration: none;
  }
  li a:hover { background: var(--sunken); }
  .number { color: var(--ink-3); text-align: right; }
  a:hover .number { color: var(--ink-2); }
  svg { width: 76px; height: 44px; display: block; }
  .title { font-size: 16px; line-height: 22px; font-weight: 600; letter-spacing: -0.005em; display: block; }
  .idea { color: var(--ink-2); display: block; text-wrap: pretty; }
  .at { font-size: 13px; color: var(--ink-2); white-space: nowrap; display: flex; gap: 6px; align-items: center; }
  .done :global(svg) { color: var(--good); width: 14px; height: 14px; }
  .begun { color: var(--ink); font-weight: 600; }
  @media (max-width: 1000px) {
    ol { margin-top: 10px; }
    li a { grid-template-columns: 56px minmax(0, 1fr); gap: 0 14px; padding: 9px 0; margin: 0; }
    .number { display: none; }
    svg { width: 56px; height: 33px; align-self: start; margin-top: 4px; }
    .at { grid-column: 2; }
  }
</style>
