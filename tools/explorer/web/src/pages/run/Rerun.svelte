<!-- Builds the user's program again, and repeats the story. If that fails, the earlier run stays. -->
<script lang="ts">
  import type {Failed} from '../../core/protocol';
  import type {Explorer} from '../../model/explorer.svelte';
  import ProgramError from './ProgramError.svelte';

  const {explorer}: {explorer: Explorer} = $props();
  const {experiment, editor} = explorer;
  let isBusy = $state(false), failed = $state.raw<Failed | null>(null), finishedAt = $state('');

  async function rerun() {
    if (isBusy) return;
    isBusy = true;
    const succeeded = await editor.rerun();
    [failed, experiment.failed] = [experiment.failed, null];
    finishedAt = succeeded ? new Date().toLocaleTimeString() : '';
    isBusy = false;
  }
</script>

<section aria-label="Your code">
  <div>
    <button class="act strong" aria-disabled={isBusy} onclick={rerun}>Rerun</button>
    <p role="status">
      {#if isBusy}Building and running…
      {:else if failed}This is still the earlier code’s run. Your story is kept.
      {:else if finishedAt}Repeated with your code of {finishedAt}.
        {#if !explorer.focus.run!.opened.violations.length}One run proves no fix, since an edit may only shift its timing. Grade or test again.{/if}
      {:else}After an edit, repeat this story with your new code.{/if}
    </p>
  </div>
  {#if failed}<ProgramError {failed} />{/if}
</section>

<style>
  section { flex: none; margin-bottom: 6px; }
  div { display: flex; align-items: center; gap: 10px; }
  button { font-size: 15px; }
  [aria-disabled='true'] { cursor: progress; }
  p { color: var(--ink-2); }
</style>
