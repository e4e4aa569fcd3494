<!-- The user's settings, requests and faults. Each can be removed. -->
<script lang="ts">
  import {type Change, seconds} from '../model/changes';
  import type {Explorer} from '../model/explorer.svelte';
  import {describe} from '../model/play/requests';
  import Icon from './Icon.svelte';

  const {explorer, settings}: {explorer: Explorer; settings: Change[]} = $props();
  const {experiment, editor, focus} = explorer;
  const {story, offer} = $derived(experiment);
  const reached = $derived(story.findLastIndex(({at_ns = 0}) => at_ns <= focus.time));

  function keepInView(row: HTMLElement) {
    row.parentElement!.scrollTop = row.offsetTop - row.parentElement!.clientHeight / 2;
  }
</script>

<!-- The second click of a double click would hit the next entry. -->
{#snippet remove(text: string, run: () => void)}
  <button aria-label="Remove: {text}" title="Remove" onclick={event => event.detail > 1 || run()}><Icon name="close" size={10} /></button>
{/snippet}

<ol class="entries" aria-label="Your changes">
  {#each settings as change (change)}
    <li><span title={change.setting}>{change.text}</span>{@render remove(change.text, () => editor.unset(change))}</li>
  {/each}
  {#each story as line, i (i)}
    {const text = $derived(describe(line, offer))}
    {const unused = $derived(experiment.now.not_acted.find(({index}) => index === i))}
    <li class={{later: i > reached}} {@attach i === reached && keepInView}>
      <small>{line.at_ns === undefined ? 'then' : seconds(line.at_ns)}</small>
      <span>{#if unused}<s>{text}</s> <em>Did not act: {unused.reason}</em>{:else}{text}{/if}</span>
      {#if i >= (editor.opening?.entries ?? 0)}{@render remove(text, () => editor.remove(line))}{/if}
    </li>
  {/each}
</ol>

<style>
  ol { position: relative; list-style: none; padding: 0; overflow-y: auto; font-size: 13px; line-height: 18px; }
  li { display: flex; gap: 8px; align-items: baseline; overflow-wrap: anywhere; }
  span { flex: 1; }
  button { width: 24px; height: 24px; display: grid; place-items: center; border-radius: 6px; color: var(--ink-2); outline-offset: -2px; }
  button:hover { background: var(--sunken); }
  small { font-size: 12px; color: var(--ink-3); }
  em { display: block; font-style: normal; color: var(--fault); }
  .later { color: var(--ink-3); font-style: italic; }
</style>
