<!-- Settings of the scenario that may be changed, to be tried with many seeds. -->
<script lang="ts">
  import type {LessonQuestion} from '../../core/protocol';
  import type {Reading} from '../../model/lesson.svelte';

  const {reading, question}: {reading: Reading; question: LessonQuestion} = $props();
  let values = $derived(question.may.map(m => m.now));
  const changed = $derived(question.may.flatMap((m, i) => (values[i].trim() === m.now ? [] : `${m.pointer}=${values[i].trim()}`)));
  const name = (pointer: string) => pointer.slice(pointer.lastIndexOf('/') + 1).replaceAll('_', ' ');

  function submit(event: SubmitEvent) {
    event.preventDefault();
    void reading.fix(changed);
  }
</script>

<form onsubmit={submit}>
  {#each question.may as {pointer}, i (pointer)}
    <label>
      <span>{name(pointer)}</span>
      <input type="text" spellcheck="false" autocomplete="off" value={values[i]} oninput={e => (values = values.with(i, e.currentTarget.value))} />
    </label>
  {/each}
  <button class="act strong" disabled={reading.busy || !changed.length}>Test with {question.seeds} seeds</button>
</form>

<style>
  form { display: grid; gap: 10px; margin-top: 12px; justify-items: start; }
  label { display: flex; flex-wrap: wrap; gap: 4px 12px; align-items: center; width: 100%; }
  span { min-width: 9em; }
  input { flex: 1 1 200px; min-width: 0; height: 36px; padding: 0 10px; border: 1px solid var(--line-2); border-radius: 7px; background: var(--surface); font: 13px var(--mono); }
</style>
