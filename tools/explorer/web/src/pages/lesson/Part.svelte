<!-- One part. Choosing it plays the run up to its moment. -->
<script lang="ts">
  import type {LessonPart} from '../../core/protocol';
  import type {Reading} from '../../model/lesson.svelte';
  import {isAllowed, isInjected} from '../../model/lesson_fields';
  import Entries from '../../ui/Entries.svelte';
  import Prose from '../../ui/Prose.svelte';
  import Question from './Question.svelte';

  const {reading, part, index}: {reading: Reading; part: LessonPart; index: number} = $props();
  const {folder, teaching, explorer} = $derived(reading);
  const here = $derived(reading.part === index);
  const text = $derived(part.text.replace(/\]\(compare:(\w+)\??/g, '](#/compare?view=$1&'));
  // A "Fix it" form shows its own settings.
  const inForm = $derived(part.question?.kind === 'fix' ? part.question.may.filter(({pointer}) => !isInjected(pointer)) : []);
  let element: HTMLElement;

  $effect(() => {
    void reading.presenting;
    if (here) element.scrollIntoView({block: index ? 'start' : 'nearest'});
  });
</script>

<section bind:this={element} class={{here}} aria-current={here ? 'step' : undefined}>
  <h2>
    {#if here}{part.title}{:else}<button onclick={() => reading.show(index)}>{part.title}</button>{/if}
  </h2>
  <Prose {text} {folder} />
  {#if here && !reading.loading && !explorer.isPlayground}
    <Entries {explorer} settings={explorer.experiment.settings.filter(({setting}) => !isAllowed(setting, inForm))} />
  {/if}
  {#if part.question && here}<Question {reading} question={part.question} result={reading.results[index]} />{/if}
  {#if part.answer && teaching}
    <div class="answer">
      {#if part.answer.option}<p><b>{part.question?.options[part.answer.option - 1]}</b></p>{/if}
      {#each part.answer.settings as setting, i (i)}<p><code>{setting.replace('/events/-=', '')}</code></p>{/each}
      <Prose text={part.answer.text} {folder} />
    </div>
  {/if}
</section>

<style>
  section { padding: 10px 0 14px 16px; margin-left: -2px; border-left: 2px solid transparent; color: var(--ink-2); font-size: 15px; line-height: 22px; scroll-margin: 4px; }
  .here { border-left-color: var(--ink); color: var(--ink); }
  h2 { font-size: 17px; line-height: 24px; font-weight: 600; letter-spacing: -0.005em; color: inherit; margin-bottom: 3px; text-wrap: balance; }
  button { text-align: left; }
  button:hover { color: var(--ink); }
  section > :global(.entries:has(li)) { margin-top: 12px; padding: 4px 6px 4px 12px; border: 1px solid var(--line-2); border-radius: 8px; }
  .answer { margin-top: 12px; padding: 10px 14px; background: var(--sunken); border-radius: 8px; font-size: 14px; line-height: 20px; color: var(--ink); }
  code { font: 12.5px var(--mono); overflow-wrap: anywhere; }
  :global(.presenting) section:not(.here) { display: none; }
  :global(.presenting :is(article, nav) .act.strong) { height: 40px; padding: 0 18px; font-size: 15px; }
  :global(.presenting) .here { border: 0; padding: 0; font-size: clamp(16px, 1.36 * var(--vw), 26px); line-height: 1.45; }
  :global(.presenting) h2 { font-size: clamp(21px, 2.05 * var(--vw), 40px); line-height: 1.22; letter-spacing: -0.02em; margin-bottom: 0.4em; }
</style>
