<!-- A question, and what the run says of the answer. -->
<script lang="ts">
  import type {LessonQuestion} from '../../core/protocol';
  import {writeAddress} from '../../model/address';
  import {leaveLesson} from '../../model/challenge';
  import {seconds} from '../../model/changes';
  import type {Reading, Result} from '../../model/lesson.svelte';
  import Fix from './Fix.svelte';
  import Predict from './Predict.svelte';

  const {reading, question, result}: {reading: Reading; question: LessonQuestion; result?: Result} = $props();
  const changes = $derived(reading.settings.length);
  const grade = $derived(result?.grade);
  const verdict = $derived.by(() => {
    if (!grade) return '';
    if (question.kind === 'predict') return grade.right ? 'Correct.' : 'Incorrect.';
    return grade.right ? 'Correct.' : question.kind === 'spot' ? 'Not at this step.' : 'Not solved yet.';
  });
  // The run's own words, for what does not do.
  const ending = $derived(grade?.ending && (question.kind === 'fix' ? `With seed ${grade.seed}, ${grade.ending}` : grade.ending));

  // Check is removed or disabled while it works, and the keyboard would start again at the top of the page.
  function reveal(status: HTMLElement) {
    if (document.activeElement === document.body) status.focus({preventScroll: true});
    status.scrollIntoView({block: 'nearest'});
  }
</script>

{#if question.kind === 'predict'}
  <Predict {reading} {question} {grade} />
{:else if question.kind === 'fix'}
  <Fix {reading} {question} />
{:else if question.kind === 'challenge'}
  {#if !grade?.right}
    <div class="row">
      <a class="act strong" href={writeAddress('play', {lesson: reading.file})} onclick={() => leaveLesson(reading.state)}>Open the playground</a>
    </div>
  {/if}
{:else if question.kind === 'break'}
  <div class="row">
    <button class="act strong" disabled={reading.busy || !changes || changes > question.most} onclick={() => reading.check()}>Check</button>
    <span>{changes} of at most {question.most} {question.most === 1 ? 'change' : 'changes'}</span>
  </div>
{:else}
  <div class="row">
    <button class="act strong" disabled={reading.busy || reading.loading} onclick={() => reading.check()}>Check this step ({seconds(reading.explorer.focus.time)})</button>
  </div>
{/if}

<div role="status" tabindex="-1" {@attach status => void (result && reading.touched && reveal(status))}>
  {#if result?.failed}
    <p><b>Cannot run this answer.</b> {[result.failed.place, result.failed.error, result.failed.allowed, result.failed.suggestion].filter(Boolean).join('; ')}</p>
  {:else if grade}
    <p><b class={grade.right ? 'good' : 'bad'}>{verdict}</b> {grade.right || question.kind === 'predict' ? grade.why : ending}</p>
  {/if}
</div>
{#if result && (grade?.right || question.kind === 'predict')}
  <div class="row"><button class="act" onclick={() => reading.again()}>Try again</button></div>
{/if}

<style>
  .row { display: flex; flex-wrap: wrap; gap: 8px 12px; align-items: center; margin-top: 12px; color: var(--ink-2); }
  [role='status'] { scroll-margin: 56px; outline: none; }
  [role='status'] p { margin-top: 12px; }
  a { display: inline-flex; align-items: center; text-decoration: none; }
  b { font-weight: 620; }
  .good { color: var(--good); }
  .bad { color: var(--fault); }
</style>
