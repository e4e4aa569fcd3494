<!-- What was checked all through the run, and whether it held. -->
<script lang="ts">
  import {accountText} from '../../model/account';
  import type {Explorer} from '../../model/explorer.svelte';
  import {sentence, title} from '../../model/story';
  import Icon from '../Icon.svelte';

  const {explorer, only}: {explorer: Explorer; only?: {name: string; about: string}[]} = $props();
  const opened = $derived(explorer.focus.run!.opened);
  const broken = $derived(new Map(opened.violations.map(v => [v.property, v])));
  const declared = $derived(Object.entries(opened.declared_invariants ?? {}).map(([name, about]) => ({name, about})));
  const catalogue = explorer.experiment.core.ask({do: 'catalogue'});
</script>

{#if opened.account}
  <ul class="account" aria-label="Entries of the story">
    {#each opened.account as entry (entry.entry)}
      {const violation = $derived(entry.outcome === 'failed')}
      {const unchecked = $derived(!violation && entry.outcome !== 'held')}
      <li class={{violation, unchecked}}>
        <Icon name={violation ? 'close' : unchecked ? 'warning' : 'check'} size={13} />
        <div>{sentence(entry.text)}<p>{accountText(entry)}</p></div>
      </li>
    {/each}
  </ul>
{/if}
{#await catalogue then {properties}}
  <ul>
    {#each only ?? [...declared, ...properties.filter(p => p.protocol === opened.protocol && !declared.some(d => d.name === p.name))] as {name, about} (name)}
      {const violation = $derived(broken.get(name))}
      {const unchecked = $derived(!violation && opened.unchecked?.includes(name))}
      <li class={{violation, unchecked}}>
        <Icon name={violation ? 'close' : unchecked ? 'warning' : 'check'} size={13} />
        <div>
          {#if violation}<button onclick={() => explorer.player.toStep(violation.step)}>{title(name)}</button>
          {:else}{title(name)}{/if}
          <p>{unchecked ? 'not checked once a server is Byzantine' : about}</p>
        </div>
      </li>
    {/each}
  </ul>
{/await}

<style>
  ul { list-style: none; padding: 0; }
  .account { border-bottom: 1px solid var(--line); overflow-wrap: anywhere; }
  li { display: flex; gap: 9px; padding: 6px 0; color: var(--good); }
  li :global(svg) { margin-top: 4px; }
  div { color: var(--ink); min-width: 0; }
  .violation, .violation button { color: var(--fault); }
  .unchecked { color: var(--ink-2); }
  button { font-weight: 600; text-align: left; }
  p { font-size: 12.5px; line-height: 17px; color: var(--ink-2); }
</style>
