<!-- A shrunk repro's steps, or else the last key events before a violation, numbered as on the time line, and the run without its bug. -->
<script lang="ts">
  import {mutants} from '../../model/changes';
  import type {Explorer} from '../../model/explorer.svelte';
  import {sentence} from '../../model/story';
  import Cause from './Cause.svelte';
  import Counterexample from './Counterexample.svelte';

  const {explorer}: {explorer: Explorer} = $props();
  const {focus, player, experiment} = explorer;
  const opened = $derived(focus.run!.opened);
  const moments = $derived(opened.violations[0].moments);
  const reached = $derived(moments.findLastIndex(m => m.step <= focus.step));
  const planted = $derived(opened.mutants.map(m => m.about));
</script>

{#if opened.counterexample}
  <Counterexample {explorer} />
{:else}
  <ol>
    {#each moments as moment, i (i)}
      <li>
        <button aria-current={i === reached ? 'step' : undefined} onclick={() => player.toStep(moment.step)}>
          <span class="num">{i + 1}</span>
          <span>{sentence(moment.text.split('\n')[0])}.</span>
        </button>
      </li>
    {/each}
  </ol>
  <p class="note">These events precede the violation, but need not be its cause. A shrunk repro shows the steps that it needs.</p>
{/if}
{#if opened.mutants.length && experiment.plan}
  <div class="rule">
    This run has {planted.length > 1 ? 'mutants (deliberate bugs)' : 'a mutant (a deliberate bug)'}: {planted.join('; ')}.
  </div>
{/if}
{#if explorer.changeable && !explorer.editor.opening}
  <div class="reruns">
    {#if opened.mutants.length}
      <button class="act" title="Run the correct protocol with the same seed and faults" onclick={() => explorer.editor.set(mutants([]))}>Rerun without mutants</button>
    {/if}
    {#key experiment.plan}<Cause {explorer} />{/key}
  </div>
{/if}

<style>
  ol { list-style: none; padding: 0; }
  li button {
    display: grid; grid-template-columns: 22px 1fr; gap: 10px; text-align: left; width: 100%; padding: 4px 0;
    color: var(--ink-2); font-size: 13px; line-height: 18px;
  }
  li button:hover, [aria-current] { color: var(--ink); }
  .num {
    width: 20px; height: 20px; border-radius: 10px; border: 1.5px solid var(--line-2); font-size: 11.5px;
    line-height: 17px; text-align: center; font-weight: 650; background: var(--bg); color: var(--ink);
  }
  [aria-current] .num { background: var(--ink); border-color: var(--ink); color: var(--bg); }
  .note { margin-top: 6px; font-size: 13px; line-height: 18px; color: var(--ink-2); text-wrap: pretty; }
  .rule { margin-top: 12px; padding-top: 14px; border-top: 1px solid var(--line); font-size: 13.5px; color: var(--ink-2); }
  .reruns { position: sticky; bottom: -8px; padding-bottom: 6px; background: var(--bg); }
  .reruns :global(.act) { width: 100%; height: 28px; margin-top: 4px; }
</style>
