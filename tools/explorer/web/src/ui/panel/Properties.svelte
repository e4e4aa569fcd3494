<!-- The checkers' verdict so far, and the bug that is switched on. -->
<script lang="ts">
  import type {Playground} from '../../model/play/playground.svelte';
  import {prose, sentence, title, violated} from '../../model/story';
  import Icon from '../../ui/Icon.svelte';
  import Checks from '../../ui/panel/Checks.svelte';

  const {playground}: {playground: Playground} = $props();
  const {opened, stopped} = $derived(playground.now), violation = $derived(opened.violations.at(0));
  const others = $derived(playground.now.other_violations ?? []), headline = $derived(violation ?? others.at(0));
  const rest = $derived(violation ? others : others.slice(1)), warns = $derived(Boolean(stopped ?? headline));
  let open = $state(false);
</script>

<div class={['verdict', {stopped, warns}]}>
  <details bind:open>
    <summary>
      <Icon name={warns ? 'warning' : 'check'} size={14} />
      <b aria-live="polite">{headline ? violated(headline.property) : stopped ? 'Undecided' : 'No checked property is violated'}</b>
      <Icon name="more" size={12} />
    </summary>
    {#if open}<Checks explorer={playground.explorer} only={playground.offer.properties} />{/if}
  </details>
  {#if headline}<p>{prose(sentence(headline.reason))}</p>{/if}
  {#if stopped && !violation}<p>{prose(sentence(stopped.text))}</p>{/if}
  {#if rest.length}<p><b>Also violated:</b> {rest.map(({property}) => title(property)).join(', ')}</p>{/if}
  {#each opened.mutants as {name, about} (name)}<p><b>Bug:</b> {prose(about)}</p>{/each}
</div>

<style>
  .verdict { margin-bottom: 10px; padding: 0 12px; border: 1px solid var(--line); border-radius: 8px; font-size: 13px; }
  summary { display: flex; align-items: center; gap: 8px; min-height: 30px; color: var(--good); cursor: pointer; }
  b { flex: 1; font-weight: 600; }
  p { padding-bottom: 6px; }
  .stopped { font-size: 15px; }
  .warns { border-color: var(--fault); }
  .warns summary { color: var(--fault); }
</style>
