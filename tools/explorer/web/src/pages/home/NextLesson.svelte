<!-- Where to begin or go on: the first lesson that is not done. -->
<script lang="ts">
  import {writeAddress} from '../../model/address';
  import {progress} from '../../model/progress';
  import type {LessonEntry} from '../../model/shelf';

  const {lessons}: {lessons: LessonEntry[]} = $props();
  const seen = progress();
  const open = $derived(lessons.filter(({file}) => !seen[file]?.done)), [next] = $derived(open);
</script>

<p>
  {#if next}
    <a class="act strong" href={writeAddress('lesson', {file: next.file})}>{seen[next.file] ? 'Continue' : 'Start'} lesson {lessons.indexOf(next) + 1}</a>
    <b>{next.title}</b>
  {/if}
  {#if open.length < lessons.length}<span>{lessons.length - open.length} of {lessons.length} done</span>{/if}
</p>

<style>
  p { display: flex; flex-wrap: wrap; align-items: center; gap: 6px 12px; margin-bottom: 16px; font-size: 15px; }
  a { display: inline-flex; align-items: center; height: 38px; padding: 0 16px; font-size: inherit; text-decoration: none; }
  b { font-weight: 600; }
  span { color: var(--ink-2); }
</style>
