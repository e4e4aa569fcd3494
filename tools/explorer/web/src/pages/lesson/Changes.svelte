<!-- The reader's changes to the run of the current part. A "Fix it" form shows its own settings. -->
<script lang="ts">
  import type {Reading} from '../../model/lesson.svelte';
  import {isAllowed, isInjected} from '../../model/lesson_fields';
  import Icon from '../../ui/Icon.svelte';

  const {reading}: {reading: Reading} = $props();
  const {explorer, current: {question}} = $derived(reading);
  const inForm = $derived(question?.kind === 'fix' ? question.may.filter(({pointer}) => !isInjected(pointer)) : []);
  const changes = $derived(explorer.experiment.plan!.changes.filter(({setting}) => !isAllowed(setting, inForm)));
</script>

{#if changes.length}
  <ul aria-label="Your changes">
    {#each changes as change (change)}
      <li>
        <span title={change.setting}>{change.text}</span>
        <button class="tool" aria-label="Undo: {change.text}" onclick={() => explorer.undo(change)}><Icon name="close" size={10} /></button>
      </li>
    {/each}
  </ul>
{/if}

<style>
  ul { list-style: none; padding: 0; margin-top: 12px; display: flex; flex-wrap: wrap; gap: 6px; font-size: 13px; line-height: 18px; }
  li { display: flex; align-items: center; padding-left: 12px; border-radius: 16px; border: 1px solid var(--line-2); overflow-wrap: anywhere; }
  button { border-radius: 16px; }
</style>
