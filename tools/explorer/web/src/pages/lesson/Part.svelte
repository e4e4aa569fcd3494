<!-- One part. Choosing it plays the run up to its moment. -->
<script lang="ts">
  import type {LessonPart} from '../../core/protocol';
  import type {Reading} from '../../model/lesson.svelte';
  import {isAllowed, isInjected} from '../../model/lesson_fields';
  import Entries from '../../ui/Entries.svelte';
  import Prose from '../../ui/Prose.svelte';
  import Question from './Question.svelte';
  import Rules from './Rules.svelte';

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
  {#if here && !part.question}<Rules {reading} />{/if}
  {#if part.answer && teaching}
    <div class="answer">
      {#if part.answer.option}<p><b>{part.question?.options[part.answer.option - 1]}</b></p>{/if}
      {#each part.answer.settings as setting, i (i)}<p><code>{setting.replace('/events/-=', '')}</code></p>{/each}
      <Prose text={part.answer.text} {folder} />
    </div>
  {/if}
</section>

<style>
  section { color: var(--ink-2); font-size: 17px; line-height: 24px; scroll-margin: 12px; }
  .here { color: var(--ink); }
  h2 { font-size: 21px; line-height: 27px; font-weight: 600; letter-spacing: -0.01em; color: inherit; margin-bottom: 6px; text-wrap: balance; }
  button { text-align: left; }
  button:hover { color: var(--ink); }
  section :global(:is(.act, select)) { height: 36px; font-size: 16px; }
  section > :global(.entries:has(li)) { margin-top: 12px; padding: 4px 6px 4px 12px; border: 1px solid var(--line-2); border-radius: 8px; }
  .answer { margin-top: 12px; padding: 10px 14px; background: var(--sunken); border-radius: 8px; color: var(--ink); }
  code { font: 14px var(--mono); overflow-wrap: anywhere; }
  @media (min-width: 900px) { :global(.page:not(.all)) section:has(> :global(.rules)) { display: flex; flex-direction: column; max-height: 100%; } }
  @media (max-width: 899px) { section { scroll-margin-top: 70px; } } /* keeps the header in sight */
  :global(.all) section { padding: 10px 0 14px 14px; border-left: 2px solid var(--line); }
  :global(.all) .here { border-left-color: var(--ink); }
</style>
