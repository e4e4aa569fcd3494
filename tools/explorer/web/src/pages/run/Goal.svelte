<!-- A lesson's challenge. It is solved when the checkers report the property that it names. -->
<script lang="ts">
  import type {Challenge} from '../../model/challenge';
  import {type Playground, timed} from '../../model/play/playground.svelte';
  import {title} from '../../model/story';
  import Prose from '../../ui/Prose.svelte';

  const {playground, challenge}: {playground: Playground; challenge: Challenge} = $props();
  const {violations} = $derived(playground.now.opened);
  const solved = $derived(violations.some(({property}) => property === challenge.violates));
  const back = $derived(challenge.back(solved ? {events: playground.own.map(timed), time: playground.time} : undefined));
</script>

<section aria-label="Challenge" class={{solved}}>
  <div>
    <h2 aria-live="polite">{solved ? 'Solved' : challenge.title}</h2>
    <Prose text={solved ? challenge.why : challenge.goal} folder="lessons/" />
    {#if !solved && (violations.length || playground.now.other_violations?.length)}<p>You violated another property. The challenge asks for: {title(challenge.violates)}.</p>{/if}
    {#if !solved && challenge.hint}<details><summary>Hint</summary><Prose text={challenge.hint} /></details>{/if}
  </div>
  <a class={['act', {strong: solved}]} href={back}>Back to the lesson</a>
</section>

<style>
  section { grid-area: goal; display: flex; flex-wrap: wrap; align-items: center; gap: 6px 24px; padding: 8px var(--gap); background: var(--sunken); }
  div { flex: 1 1 320px; }
  div :global(:is(.prose, p)) { max-width: none; margin: 0; font-size: 14px; line-height: 20px; }
  h2 { font-size: 14px; line-height: 20px; color: var(--ink); }
  .solved h2 { color: var(--good); font-size: 17px; }
  summary { width: fit-content; cursor: pointer; color: var(--ink-2); }
  a { display: inline-flex; align-items: center; text-decoration: none; }
</style>
