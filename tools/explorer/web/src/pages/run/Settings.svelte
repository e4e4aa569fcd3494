<!-- A playground's settings, and the bugs that it can run with. -->
<script lang="ts">
  import {change} from '../../model/changes';
  import type {Explorer} from '../../model/explorer.svelte';
  import {prose, sentence, title} from '../../model/story';
  import Dialog from '../../ui/Dialog.svelte';
  import Refusal from '../../ui/Refusal.svelte';

  const {explorer, close}: {explorer: Explorer; close: () => void} = $props();
  const {editor} = explorer, {offer, now, failed} = $derived(explorer.experiment);
  const rerun = (setting: string) => editor.set(change(setting));
</script>

<Dialog title="Settings and bugs" {close} wide>
  {#each offer.settings as {name, choices}, i (name)}
    <div role="group" aria-label={title(name)}>
      <span>{title(name)}<small>{choices[0].entry ? 'applies from now on' : 'starts a new story'}</small></span>
      {#each choices as {text, setting, entry}, c (text)}
        {const chosen = $derived(explorer.options.chosen[i] === c)}
        <button class={['act', {strong: chosen}]} aria-pressed={chosen} onclick={() => chosen || (entry ? editor.act(entry) : editor.reset(change(setting!)))}>{text}</button>
      {/each}
    </div>
  {/each}
  <!-- A refused change must not leave its button selected. -->
  {#key failed}
    <fieldset>
      <legend>Bug<small>your story runs again with it</small></legend>
      <label><input type="radio" name="bug" checked={!now.opened.mutants.length} onchange={() => rerun('/mutants=[]')} />None: the correct protocol.</label>
      {#each offer.bugs as { name, about, violates, setting } (name)}
        <label>
          <input type="radio" name="bug" checked={now.opened.mutants.some(mutant => mutant.name === name)} onchange={() => rerun(setting)} />
          <span>{prose(sentence(about))}<small>Can violate: {title(violates)}</small></span>
        </label>
      {/each}
    </fieldset>
  {/key}
  <Refusal {explorer} />
</Dialog>

<style>
  div { display: flex; flex-wrap: wrap; align-items: center; gap: 6px; margin-bottom: 10px; }
  div span { width: 160px; }
  div span, legend { font-weight: 560; }
  small { display: block; font-size: 12px; line-height: 16px; font-weight: 400; color: var(--ink-2); }
  fieldset, legend { border: 0; padding: 0; max-width: 520px; }
  label { display: flex; align-items: baseline; gap: 10px; padding: 5px 0; }
  @media (max-width: 719px) { div span { width: 100%; } }
</style>
