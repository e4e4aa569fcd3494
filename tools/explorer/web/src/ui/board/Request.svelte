<!-- One of the protocol's actions as a sentence with fields: "Put [x] = [1] to [n1]". -->
<script lang="ts">
  import type {Entry} from '../../core/play_protocol';
  import type {Playground} from '../../model/play/playground.svelte';
  import {entryOf, phrases, suggested} from '../../model/play/requests';
  import {sentence, title} from '../../model/story';

  interface Props {
    playground: Playground;
    index: number; // among the offer's actions
    server?: string; // the receiver, in a server's menu
    act: (entry: Entry) => void;
  }
  const {playground, index, server, act}: Props = $props();
  const action = playground.offer.actions[index], words = phrases(action);
  const values = $state(suggested(action, playground.story, playground.now.opened.protocol === 'ring_store'));
  let to = $state(server ?? '');
  const whyNot = $derived(playground.now.why_not[index]);

  function submit(event: SubmitEvent) {
    event.preventDefault();
    act(entryOf(action, values, to));
  }
</script>

{#snippet servers()}
  {#each playground.receivers as name (name)}<option>{name}</option>{/each}
{/snippet}

<form aria-label={title(action.name)} onsubmit={submit}>
  <div>
    {sentence(words[0])}
    {#each action.arguments as {type}, i (i)}
      {#if type === 'server'}<select aria-label="Server" bind:value={values[i]}>{@render servers()}</select>
      {:else}
        <input aria-label={sentence(type)} class={type} required autocapitalize="off" bind:value={values[i]} onfocus={event => event.currentTarget.select()} />
      {/if}
      {words[i + 1]}
    {/each}
    {#if action.takes_to && !server}
      <label>via <select bind:value={to}><option value="">any server</option>{@render servers()}</select></label>
    {/if}
  </div>
  <button class={['act', {strong: !server}]} disabled={!!whyNot}>Send</button>
  {#if whyNot}<p>{sentence(whyNot)}</p>{/if}
</form>

<style>
  form { display: grid; grid-template-columns: 1fr auto; gap: 4px 8px; align-items: end; padding-top: 8px; border-top: 1px solid var(--line); }
  div { display: flex; flex-wrap: wrap; align-items: center; gap: 4px 5px; min-height: 32px; }
  input, select { height: 32px; padding: 0 6px; border: 1px solid var(--line-2); border-radius: 7px; background: var(--bg); }
  .key { width: 44px; }
  .value { width: 56px; }
  p { grid-column: 1 / -1; color: var(--fault); }
</style>
