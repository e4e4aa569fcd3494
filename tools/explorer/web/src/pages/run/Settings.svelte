<!-- The one dialog of settings: the clock's speed, a playground's choices, the bugs, the seed and the scenario. -->
<script lang="ts">
  import {writePlace} from '../../model/address';
  import {change} from '../../model/changes';
  import type {Explorer} from '../../model/explorer.svelte';
  import type {Library} from '../../model/library';
  import {groupBy} from '../../model/scenario_list';
  import {title} from '../../model/story';
  import Dialog from '../../ui/Dialog.svelte';
  import Refusal from '../../ui/Refusal.svelte';
  import Speed from '../../ui/Speed.svelte';
  import Bugs from './Bugs.svelte';
  import FindSeed from './FindSeed.svelte';
  import Machine from './Machine.svelte';
  import Seed from './Seed.svelte';

  interface Props {
    explorer: Explorer;
    library: Library;
    close: () => void;
    isChallenge: boolean; // its run is fixed
  }
  const {explorer, library, close, isChallenge}: Props = $props();
  const {editor, experiment} = explorer, plan = $derived(experiment.plan!);
  const {recording, name, about} = $derived(explorer.focus.run!.opened);
  const folders = $derived(groupBy(library.entries, entry => entry.file.replace(/\/?[^/]*$/, '')));
  const edit = $derived(writePlace({scenario: plan.file, text: plan.packed, seed: plan.seed, changes: plan.changes}, 'edit'));

  function choose(event: Event & {currentTarget: HTMLSelectElement}) {
    location.hash = writePlace({scenario: event.currentTarget.value, changes: []});
    close();
  }
</script>

<Dialog title="Settings" {close} wide>
  <div class="rows">
    <span>Speed</span>
    <div><Speed {explorer} /></div>
    {#if !isChallenge}
      {#each explorer.isPlayground ? experiment.offer.settings : [] as {name: option, choices}, i (option)}
        <span>{title(option)}</span>
        <div role="group" aria-label={title(option)}>
          {#each choices as {text, setting, entry}, c (text)}
            {const chosen = $derived(explorer.options.chosen[i] === c)}
            <button class={['act', {strong: chosen}]} aria-pressed={chosen} onclick={() => chosen || (entry ? editor.act(entry) : editor.reset(change(setting!)))}>{text}</button>
          {/each}
          <small>{choices[0].entry ? 'applies from now on' : 'starts a new story'}</small>
        </div>
      {/each}
      {#if !recording}
        <span>Bugs</span>
        <Bugs {explorer} {library} {close} />
      {/if}
      <span>Randomness</span>
      <div><Seed {explorer} />{#if !recording}<FindSeed {explorer} {close} />{/if}</div>
      {#if library.serves}
        <span>Search</span>
        <Machine {explorer} {close} />
      {/if}
      <label for="scenario">Scenario</label>
      <div>
        <select id="scenario" class="act" value={plan.file ?? ''} onchange={choose}>
          {#if plan.file === undefined}<option value="">{name} (from the link)</option>{/if}
          {#each folders as [folder, entries] (folder)}
            <optgroup label={folder || 'this folder'}>
              {#each entries as entry (entry.file)}
                <option value={entry.file}>{entry.name.replaceAll('_', ' ')}{entry.expects === 'violation' ? ' (fails)' : ''}</option>
              {/each}
            </optgroup>
          {/each}
        </select>
        {#if !recording}<a class="act" href={edit} onclick={close}>Edit</a>{/if}
        <p>{about}</p>
      </div>
    {/if}
  </div>
  <Refusal {explorer} />
</Dialog>

<style>
  .rows { display: grid; grid-template-columns: 140px minmax(0, 1fr); gap: 12px; }
  .rows > label, .rows > span { padding-top: 6px; font-weight: 560; }
  .rows > div { display: flex; flex-wrap: wrap; align-items: center; gap: 6px; }
  select { max-width: calc(100% - 70px); }
  a { line-height: 30px; text-decoration: none; }
  p { width: 100%; max-width: 64ch; color: var(--ink-2); }
  small { margin-left: 4px; font-size: 13px; color: var(--ink-2); }
  @media (max-width: 719px) { .rows { grid-template-columns: minmax(0, 1fr); gap: 4px; } }
</style>
