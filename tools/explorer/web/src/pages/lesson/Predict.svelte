<!-- Options, one of which comes true. -->
<script lang="ts">
  import type {Grade, LessonQuestion} from '../../core/protocol';
  import type {Reading} from '../../model/lesson.svelte';

  const {reading, question, grade}: {reading: Reading; question: LessonQuestion; grade?: Grade} = $props();
  const given = $derived(reading.attempts[reading.part]?.answer);
  let chosen = $derived(given ?? 0);
  const said = (option: number) =>
    !grade ? '' : option === grade.option ? (grade.right ? 'Correct' : 'Correct answer') : option === chosen ? 'Your answer' : '';
</script>

<fieldset disabled={!!grade || reading.busy}>
  <legend class="sr">Your prediction</legend>
  {#each question.options as text, i (i)}
    {const word = $derived(said(i + 1))}
    <label class={{right: grade?.option === i + 1, wrong: word === 'Your answer', out: grade && !word}}>
      <input type="radio" name="prediction" checked={chosen === i + 1} onchange={() => (chosen = i + 1)} />
      <span>{text}</span><small>{word}</small>
    </label>
  {/each}
</fieldset>
{#if !grade}
  <button class="act strong" {@attach button => void (chosen && button.scrollIntoView({block: 'nearest'}))} disabled={!chosen || reading.busy} onclick={() => reading.predict(chosen)}>Check</button>
{/if}

<style>
  fieldset { border: 0; padding: 0; margin: 12px 0 0; display: grid; gap: 6px; min-width: 0; }
  label { display: flex; gap: 12px; align-items: center; min-height: 38px; padding: 5px 12px; border: 1px solid var(--line-2); border-radius: 8px; cursor: pointer; background: var(--surface); }
  label:has(:focus-visible) { outline: 2px solid var(--ink); outline-offset: 2px; }
  label:has(:checked) { border-color: var(--ink); }
  .right, .right:has(:checked) { border-color: var(--good); }
  .wrong, .wrong:has(:checked) { border-color: var(--fault); }
  .out { color: var(--ink-2); border-color: var(--line); }
  span { flex: 1; min-width: 0; }
  small { font-size: 15px; font-weight: 600; white-space: nowrap; color: var(--good); }
  .wrong small { color: var(--fault); }
  input { accent-color: var(--ink); width: 16px; height: 16px; flex: none; margin: 0; }
  button { margin-top: 12px; scroll-margin: calc(12px + var(--footer, 0px)); }
</style>
