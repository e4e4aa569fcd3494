<!-- A card for each system, with its playground and its lesson. -->
<script lang="ts">
  import {writeAddress} from '../../model/address';
  import type {kSystems} from '../../model/play/systems';
  import type {LessonEntry} from '../../model/shelf';
  import {kPictures} from './pictures';

  const {systems, lessons}: {systems: typeof kSystems; lessons: LessonEntry[]} = $props();
</script>

<ul aria-label="Systems">
  {#each systems as {system, title, lesson, part, idea} (system)}
    {const file = $derived(`lessons/${lesson}.md`)}
    <li>
      <!-- eslint-disable-next-line svelte/no-at-html-tags -- constant shapes -->
      <svg viewBox="0 0 76 44" aria-hidden="true">{@html kPictures[system] ?? kPictures[lesson]}</svg>
      <h2>{title}</h2>
      <p>{idea}</p>
      <div>
        <a class="act strong" aria-label="Play {title}" href={writeAddress('play', {system})}>Play</a>
        {#if lessons.some(entry => entry.file === file)}
          <a class="act" aria-label="Lesson on {title}" href={writeAddress('lesson', {file, part})}>Lesson</a>
        {/if}
      </div>
    </li>
  {/each}
</ul>

<style>
  ul { display: grid; grid-template-columns: repeat(3, minmax(0, 1fr)); gap: 14px; list-style: none; padding: 0; margin-bottom: 32px; }
  li { display: grid; grid-template: auto 1fr auto / auto minmax(0, 1fr); column-gap: 16px; padding: 16px; border: 1px solid var(--line); border-radius: 12px; background: var(--surface); }
  svg { grid-row: span 2; width: 90px; height: 52px; margin-bottom: 10px; }
  h2 { font-size: 17px; line-height: 24px; color: var(--ink); }
  p { margin-bottom: 12px; color: var(--ink-2); }
  div { grid-column: span 2; display: flex; gap: 6px; }
  a { flex: 1; display: grid; place-items: center; height: 38px; padding: 0; font-size: 14px; text-decoration: none; }
  @media (max-width: 860px) {
    ul { grid-template-columns: repeat(2, minmax(0, 1fr)); gap: 10px; }
    li { display: flex; flex-direction: column; padding: 12px; }
    p { flex: 1; }
    svg { width: 62px; height: 36px; }
    h2 { font-size: 15px; line-height: 20px; }
  }
</style>
