<!-- Below the text: at the end, the result of each question, and always what can be done with the whole
     lesson. -->
<script lang="ts">
  import {isServed} from '../../core/served_core';
  import {asFailed} from '../../model/experiment.svelte';
  import type {Reading} from '../../model/lesson.svelte';
  import type {Library} from '../../model/library';
  import {saveLesson} from './save_lesson';

  const {reading, library}: {reading: Reading; library: Library} = $props();
  const {lesson, questions, results} = $derived(reading);
  const correct = $derived(questions.filter(i => results[i]?.grade?.right).length);
  const statusOf = (i: number) => (results[i]?.grade?.right ? 'correct' : results[i] ? 'incorrect' : 'open');
  let trouble = $state('');
  const save = () => saveLesson(reading, library).catch(error => (trouble = asFailed(error).error));
</script>

{#if reading.part === lesson.parts.length - 1 && questions.length}
  <aside aria-label="Your answers">
    <h2>{correct} of {questions.length} answers correct</h2>
    <ul>
      {#each questions as i (i)}
        <li><button onclick={() => reading.show(i)}>{lesson.parts[i].title}</button><b class={statusOf(i)}>{statusOf(i)}</b></li>
      {/each}
    </ul>
    <p>To hand in your answers, copy the link or save the lesson as a file.</p>
  </aside>
{/if}
<div>
  {#if !isServed()}<button class="tool" onclick={save}>Save as one file</button>{/if}
  <button class="tool" onclick={() => reading.startOver()}>Start over</button>
</div>
{#if trouble}<p role="alert">Cannot save the lesson: {trouble}</p>{/if}

<style>
  aside { margin-top: 16px; padding: 12px 14px; border-radius: 8px; background: var(--sunken); }
  h2 { font-size: 14px; line-height: 20px; color: var(--ink); }
  ul { list-style: none; padding: 0; margin: 6px 0; }
  li { display: flex; justify-content: space-between; align-items: baseline; gap: 12px; }
  li button { text-align: left; padding: 3px 0; }
  li button:hover { text-decoration: underline; }
  b { font-size: 13px; font-weight: 600; color: var(--ink-2); }
  .correct { color: var(--good); }
  .incorrect { color: var(--fault); }
  p { font-size: 13px; color: var(--ink-2); }
  div { margin: 12px 0 0 -10px; font-size: 13px; }
</style>
