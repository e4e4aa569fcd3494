<!-- What is run: the scenario, its seed, and the bugs that are planted in it. -->
<script lang="ts">
  import {isServed} from '../../core/served_core';
  import {writePlace} from '../../model/address';
  import type {Explorer} from '../../model/explorer.svelte';
  import type {Library} from '../../model/library';
  import {groupBy} from '../../model/scenario_list';
  import Dialog from '../../ui/Dialog.svelte';
  import {savePage} from '../../ui/one_page';
  import {savePicture} from '../../ui/picture';
  import Refusal from '../../ui/Refusal.svelte';
  import {save} from '../../ui/save';
  import {ownFamilyOf} from '../../views';
  import Bugs from './Bugs.svelte';
  import CopyCommand from './CopyCommand.svelte';
  import FindSeed from './FindSeed.svelte';
  import Machine from './Machine.svelte';
  import Seed from './Seed.svelte';

  interface Props {
    explorer: Explorer;
    library: Library;
    close: () => void;
    searches?: boolean; // the seed search starts at once
  }
  const {explorer, library, close, searches = false}: Props = $props();
  const plan = $derived(explorer.experiment.plan!);
  const {recording, nodes, name} = $derived(explorer.focus.run!.opened);
  // A saved page simulates in the browser, which has only the bundled protocols.
  const savable = $derived(!isServed() || nodes.every(node => ownFamilyOf(node.protocol)));
  const folders = $derived(groupBy(library.entries, entry => entry.file.replace(/\/?[^/]*$/, '')));

  const edit = $derived(writePlace({scenario: plan.file, text: plan.packed, seed: plan.seed, changes: plan.changes}, 'edit'));
  function choose(event: Event & {currentTarget: HTMLSelectElement}) {
    location.hash = writePlace({scenario: event.currentTarget.value, changes: []});
    close();
  }
</script>

<Dialog title="Run settings" {close} wide>
  <div class="rows">
    <label for="scenario">Scenario</label>
    <div>
      <select id="scenario" class="act" value={plan.file ?? ''} onchange={choose}>
        {#if plan.file === undefined}<option value="">{explorer.focus.run!.opened.name} (from the link)</option>{/if}
        {#each folders as [folder, entries] (folder)}
          <optgroup label={folder || 'this folder'}>
            {#each entries as {file, name, expects} (file)}
              <option value={file}>{name.replaceAll('_', ' ')}{expects === 'violation' ? ' (fails)' : ''}</option>
            {/each}
          </optgroup>
        {/each}
      </select>
      {#if !recording}<a class="act" href={edit} onclick={close}>Edit</a>{/if}
      <p>{explorer.focus.run!.opened.about}</p>
    </div>
    <span>Randomness</span>
    <div class="chance"><Seed {explorer} />{#if !recording}<FindSeed {explorer} {close} atOnce={searches} />{/if}</div>
    {#if library.serves}
      <span>Search</span>
      <Machine {explorer} {close} />
    {/if}
    <span>Share</span>
    <div class="chance others">
      <CopyCommand {explorer} {library} />
      {#if savable}<button class="tool" onclick={() => savePage(explorer, library)}>Save as HTML</button>{/if}
      {#if recording && plan.scenario !== '{}'}
        <button class="tool" onclick={() => save(`${name}.json`, new Blob([plan.scenario]))}>Save scenario</button>
      {/if}
      <button class="tool" onclick={() => savePicture(explorer, 'svg')}>Export SVG</button>
      <button class="tool" onclick={() => savePicture(explorer, 'png')}>Export PNG</button>
      <span class="digest">The command reproduces this digest: <output>{explorer.experiment.now.opened.digest}</output></span>
      {#if !savable}<span class="digest">For one HTML file, add <code>--trace run.html</code> to the command.</span>{/if}
    </div>
    {#if !recording}
      <span>Mutants</span>
      <Bugs {explorer} {library} {close} />
    {/if}
  </div>
  <Refusal {explorer} />
</Dialog>

<style>
  .rows { display: grid; grid-template-columns: 104px minmax(0, 1fr); gap: 18px 12px; line-height: 32px; }
  .rows > label, .rows > span { color: var(--ink-2); }
  select { max-width: calc(100% - 70px); }
  a { display: inline-block; line-height: 30px; text-decoration: none; margin-left: 6px; }
  p { line-height: 20px; color: var(--ink-2); margin-top: 8px; max-width: 64ch; }
  .chance { display: flex; flex-wrap: wrap; gap: 8px 16px; }
  .others { gap: 4px; margin-left: -8px; }
  .digest { font-size: 13px; margin-left: 8px; color: var(--ink-2); }
  output { font-family: var(--mono); color: var(--ink); }
  @media (max-width: 719px) { .rows { grid-template-columns: minmax(0, 1fr); gap: 4px; } }
</style>
