<!-- Below the last part: how many answers are correct. -->
<script lang="ts">
  import type {Reading} from '../../model/lesson.svelte';

  const {reading}: {reading: Reading} = $props();
  const {lesson, questions, results} = $derived(reading);
  const correct = $derived(questions.filter(i => results[i]?.grade?.right).length);
</script>

{#if reading.part === lesson.parts.length - 1 && questions.length}
  <aside aria-label="Your answers">
    <h2>{correct} of {questions.length} answers correct</h2>
    {#if reading.isOwn}<p>The menu lists your answers. To hand them in, copy the link there, or save the lesson as a file.</p>{/if}
  </aside>
{/if}

<style>
  aside { margin-top: 16px; padding: 10px 14px; border-radius: 8px; background: var(--sunken); }
  h2, p { font-size: 17px; line-height: 24px; color: var(--ink); }
  p { color: var(--ink-2); }
</style>
