<!-- The protocol's pseudocode so far, in which the rules that have fired last are highlighted and kept in sight. -->
<script lang="ts">
  import type {Reading} from '../../model/lesson.svelte';
  import {firedLast, rulesUntil} from '../../model/lesson_rules';

  const {reading}: {reading: Reading} = $props();
  const {focus, live} = $derived(reading.explorer);
  const rules = $derived(rulesUntil(reading.lesson, reading.part));
  // The steps of the rules count in the lesson's own run.
  const isOwnRun = $derived(!reading.loading && !reading.settings.length && !live);
  const fired = $derived(isOwnRun ? firedLast(rules, focus.step, step => focus.run!.timeOf(step)) : []);
  let list = $state<HTMLElement>();

  // Scrolls only the list, or the text above it would move while it is read.
  $effect(() => {
    const last = list?.children[rules.indexOf(fired.at(-1)!)] as HTMLElement | undefined;
    if (last) list!.scrollTop = last.offsetTop + last.offsetHeight - list!.clientHeight;
  });
</script>

{#if rules.length}
  <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
  <ol class="rules" aria-label="Rules" tabindex="0" bind:this={list}>
    {#each rules as rule, i (i)}
      <li aria-current={fired.includes(rule) ? 'true' : undefined}>
        {#each rule.code as line, k (k)}<code style:margin-left="{line.search(/\S/) / 2}em">{line.trim()}</code>{/each}
      </li>
    {/each}
  </ol>
{/if}

<style>
  ol { position: relative; list-style: none; margin-top: 10px; padding: 0; border: 1px solid var(--line); border-radius: 8px; overflow-y: auto; }
  ol:has(li + li + li) { min-height: 72px; }
  li { padding: 2px 8px; border-left: 4px solid transparent; color: var(--ink-2); }
  li + li { border-top: 1px solid var(--line); }
  [aria-current] { border-left-color: var(--ink); background: var(--sunken); color: var(--ink); }
  code { display: block; min-height: 19px; padding-left: 1em; text-indent: -1em; font: 15px/19px var(--font); }
  [aria-current] code:first-child { font-weight: 600; }
  @media (max-width: 899px) { ol { max-height: 130px; } }
</style>
