<!-- A lesson's challenge. It is solved when the checkers report the property that it names. -->
<script lang="ts">
  import type {Challenge} from '../../model/challenge';
  import type {Explorer} from '../../model/explorer.svelte';
  import {isOwnAddress} from '../../model/history';
  import {title} from '../../model/story';
  import Prose from '../../ui/Prose.svelte';

  const {explorer, challenge}: {explorer: Explorer; challenge: Challenge} = $props();
  const {violations} = $derived(explorer.experiment.now.opened);
  const solved = $derived(violations.some(({property}) => property === challenge.violates));
  const isOwn = isOwnAddress();
  const solution = $derived(solved ? {events: explorer.editor.own.map(line => line.entry), time: explorer.focus.end} : undefined);
  const back = $derived(challenge.back(isOwn ? undefined : solution));
  $effect(() => {
    if (solution && isOwn) challenge.save(solution);
  });
</script>

<section aria-label="Challenge" class={{solved}} {@attach goal => void (solved && goal.scrollIntoView({block: 'nearest'}))}>
  <div>
    <h2 aria-live="polite">{solved ? 'Solved' : challenge.title}</h2>
    <Prose text={solved ? challenge.why : challenge.goal} folder="lessons/" />
    {#if !solved && (violations.length || explorer.experiment.now.other_violations?.length)}<p>You violated another property. The challenge asks for: {title(challenge.violates)}.</p>{/if}
    {#if !solved && challenge.hint}<details><summary>Hint</summary><Prose text={challenge.hint} /></details>{/if}
  </div>
  <a class={['act', {strong: solved}]} href={back}>Back to the lesson</a>
</section>

<style>
  section { display: flex; flex-wrap: wrap; align-items: start; gap: 6px 16px; margin-bottom: 8px; padding: 8px 12px; border-radius: 10px; background: var(--sunken); }
  div { flex: 1 1 320px; }
  div :global(:is(.prose, p)) { max-width: none; margin: 0; font-size: 16px; line-height: 21px; }
  h2 { font-size: 17px; line-height: 22px; color: var(--ink); }
  .solved h2 { color: var(--good); }
  summary { width: fit-content; cursor: pointer; color: var(--ink-2); }
  a { display: inline-flex; align-items: center; text-decoration: none; }
</style>
