<!-- All keys; those that are single letters can be switched off. -->
<script lang="ts">
  import {type Command, keys} from './keys.svelte';
  import Dialog from './Dialog.svelte';

  const {commands, close}: {commands: Command[]; close: () => void} = $props();
  const name = (key: string) => ({' ': 'space', ArrowRight: '→', ArrowLeft: '←', Escape: 'esc'})[key] ?? key;
</script>

<Dialog title="Keyboard shortcuts" {close}>
  <dl>
    {#each commands.filter(c => c.says) as command (command.says)}
      <dt>{#each command.label ? [command.label] : command.keys as key (key)}<kbd>{name(key)}</kbd>{/each}</dt>
      <dd>{command.says}</dd>
    {/each}
  </dl>
  <label><input type="checkbox" bind:checked={keys.letters} /> Enable single-key shortcuts</label>
</Dialog>

<style>
  dl { display: grid; grid-template-columns: auto 1fr; gap: 7px 20px; }
  dt { display: flex; gap: 6px; }
  kbd { font: 12px/18px var(--mono); border: 1px solid var(--line-2); border-radius: 4px; padding: 0 6px; min-width: 20px; text-align: center; }
  dd { color: var(--ink-2); }
  label { display: flex; gap: 8px; align-items: center; margin-top: 16px; min-height: 24px; }
</style>
