<!-- The checkers' verdict so far, and the bug that is switched on. -->
<script lang="ts">
  import type {Explorer} from '../../model/explorer.svelte';
  import {prose, sentence, title} from '../../model/story';
  import Icon from '../Icon.svelte';
  import Checks from './Checks.svelte';

  const {explorer}: {explorer: Explorer} = $props();
  const {now, offer} = $derived(explorer.experiment), {opened, other_violations: others = []} = $derived(now);
  const violation = $derived(opened.violations.at(0)), headline = $derived(violation ?? others.at(0));
  const rest = $derived(violation ? others : others.slice(1));
  const undecided = $derived(now.stopped?.text ?? (explorer.focus.run!.growth ? undefined : opened.undecided));
  const warns = $derived(Boolean(headline ?? undecided));
  let open = $state(explorer.tab === 'checks');
</script>

<div class={['verdict', {warns, pinned: violation && !open}]}>
  <details bind:open>
    <summary>
      <Icon name={warns ? 'warning' : 'check'} size={14} />
      <b aria-live="polite">{headline ? `${title(headline.property)} is violated` : undecided ? 'Undecided' : 'No checked property is violated'}</b>
      <Icon name="more" size={12} />
    </summary>
    {#if open}<Checks {explorer} only={offer.is_playground ? offer.properties : undefined} />{/if}
  </details>
  {#if rest.length}<p><b>Also violated:</b> {rest.map(({property}) => title(property)).join(', ')}</p>{/if}
  {#if !violation}
    {#if headline}<p>{prose(sentence(headline.reason))}</p>{/if}
    {#if now.cancelled_checks?.length}<p>After your changes, this does not cover the scenario’s {now.cancelled_checks.join(' or ')}.</p>{/if}
    {#if opened.account_gaps && !explorer.focus.run!.growth}<p>{prose(`In the story, ${opened.account_gaps}`)}</p>{/if}
    {#if undecided}<p>{prose(sentence(undecided))}</p>{/if}
    {#each explorer.editor.opening ? [] : opened.mutants as {name, about} (name)}<p><b>Bug:</b> {prose(about)}</p>{/each}
  {/if}
</div>

<style>
  .verdict { margin-bottom: 10px; padding: 0 8px; border: 1px solid var(--line); border-radius: 8px; font-size: 12.5px; line-height: 17px; }
  summary { display: flex; align-items: center; gap: 5px; min-height: 30px; color: var(--good); cursor: pointer; }
  b { flex: 1; font-weight: 600; }
  p { padding-bottom: 6px; }
  .warns { border-color: var(--fault); }
  .pinned { position: sticky; z-index: 1; top: -8px; background: var(--bg); } /* the panel scrolls to the failing step */
  .warns summary { color: var(--fault); }
</style>
