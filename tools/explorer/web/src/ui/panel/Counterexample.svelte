<!-- A shrunk repro's numbered steps, as `ordain replay` prints them. The current one offers all its details. -->
<script lang="ts">
  import {allLines, type Line, reachedRow, shortLines, stepRows} from '../../model/counterexample';
  import type {Explorer} from '../../model/explorer.svelte';

  const {explorer}: {explorer: Explorer} = $props();
  const {focus, player} = explorer;
  const {count, idle_timers, liveness, ending} = $derived(focus.run!.opened.counterexample!);
  const rows = $derived(stepRows(focus.run!));
  const reached = $derived(reachedRow(rows, focus.step));
  const isMarked = $derived(rows.some(row => row.entry.mutant));
  const kVerdict = 44; // px that stay covered at the panel's top
  let verbose = $state(false);

  // Scrolls only the panel: on a narrow screen, the page itself would jump.
  function keepInView(row: HTMLElement) {
    const panel = row.closest('.panel');
    if (!panel || panel.scrollHeight <= panel.clientHeight) return;
    const box = row.getBoundingClientRect(), view = panel.getBoundingClientRect();
    panel.scrollTop += Math.min(box.top - view.top - kVerdict, Math.max(0, box.bottom - view.bottom + 96));
  }
</script>

{#snippet lines(all: Line[])}
  {#if all.length}
    <dl>
      {#each all as {kind, text}, i (i)}
        <dt class={{again: kind === all[i - 1]?.kind}}>{kind}</dt>
        <dd>{text.replaceAll(' -> ', ' \u2192 ')}</dd>
      {/each}
    </dl>
  {/if}
{/snippet}

<p class="note">
  {count} {count === 1 ? 'step' : 'steps'}. {isMarked ? 'The label “mutant” marks a faulty step.' : 'Ordain cannot tell which is faulty; check those in bold first.'}
  {#if idle_timers}Timer steps without any effect ({idle_timers}) are not listed.{/if}
</p>
<ol aria-label="Counterexample">
  {#each rows as {entry, step, sentAt, gap}, i (i)}
    <li {@attach i === reached && keepInView}>
      {#if gap}<p class="gap">{gap}</p>{/if}
      <button
        class={['step', {highlighted: entry.highlighted}]}
        aria-current={i === reached ? 'step' : undefined}
        disabled={step === undefined}
        onclick={() => player.toStep(step!)}
      >
        <span class={{num: entry.number !== undefined, late: entry.late}}>{entry.number ?? ''}</span>
        <span>{entry.summary || entry.text}</span>
      </button>
      {#if entry.late}
        <button class="mark" disabled={sentAt === undefined} title="Go to the step that sent it" onclick={() => player.toStep(sentAt!)}
          >Late: {entry.late}</button
        >
      {/if}
      {#if i === reached || entry.highlighted}{@render lines(shortLines(entry))}{/if}
      {#if i === reached && allLines(entry).length}
        <details bind:open={verbose}><summary>All fields and changes</summary>{@render lines(allLines(entry))}</details>
      {/if}
    </li>
  {/each}
</ol>
<button class="ending" onclick={() => player.toStep(focus.run!.opened.violations[0].step)}>{liveness ? 'Never: ' : ''}{ending}</button>

<style>
  ol { list-style: none; padding: 0; }
  .note, .gap { font-size: 13px; line-height: 18px; color: var(--ink-2); text-wrap: pretty; }
  .note { margin-bottom: 8px; }
  .gap { padding: 4px 0 4px 32px; font-style: italic; }
  .step {
    display: grid; grid-template-columns: minmax(22px, auto) 1fr; gap: 10px; width: 100%; padding: 4px 0; text-align: left;
    font-size: 13px; line-height: 20px; color: var(--ink-2); overflow-wrap: anywhere;
  }
  .step:hover, .step[aria-current], .highlighted { color: var(--ink); }
  .highlighted { font-weight: 620; }
  .num {
    min-width: 20px; height: 20px; padding: 0 2px; border-radius: 10px; border: 1.5px solid var(--line-2); font-size: 11.5px;
    line-height: 17px; text-align: center; font-weight: 650; background: var(--bg); color: var(--ink);
  }
  .late { border-color: var(--fault); }
  [aria-current] .num { background: var(--ink); border-color: var(--ink); color: var(--bg); }
  .mark { margin-left: 32px; min-height: 24px; font-size: 12.5px; line-height: 17px; text-align: left; color: var(--fault); }
  .mark:enabled:hover { text-decoration: underline; }
  dl { display: grid; grid-template-columns: auto 1fr; gap: 2px 8px; margin: 2px 0 6px 32px; font-size: 12.5px; line-height: 17px; }
  summary { margin-left: 32px; font-size: 12.5px; line-height: 24px; color: var(--ink-2); cursor: pointer; }
  dt { color: var(--ink-3); }
  .again { opacity: 0; }
  dd { overflow-wrap: anywhere; }
  .ending { margin-top: 6px; font-size: 13px; line-height: 19px; text-align: left; color: var(--fault); overflow-wrap: anywhere; }
</style>
