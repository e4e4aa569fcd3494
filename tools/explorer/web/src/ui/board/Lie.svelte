<!-- The fields of a Byzantine server's message in flight. The changed ones become a story's "lie". -->
<script lang="ts">
  import type {EditableField, Entry, InFlight} from '../../core/play_protocol';
  import type {At} from '../../core/protocol';
  import {brokenSignatures, type Edits, isInRemoved, leadingFields, lieEntry} from '../../model/play/lie';

  const {message, at, act}: {message: InFlight; at: At; act: (entry: Entry) => void} = $props();
  const edits: Edits = $state({});
  const entry = $derived(lieEntry(message, edits)), broken = $derived(brokenSignatures(message, edits));
  const [leading, others] = $derived(leadingFields(message.fields!).map(part => part.filter(({path}) => !isInRemoved(path, edits))));
  // A digest stands for an entry of a declared log.
  const labels = $derived(new Map(at.nodes.flatMap(({log}) => log?.slots ?? []).flatMap(({id, label}) => (id ? [[id, label]] : []))));

  function submit(event: SubmitEvent) {
    event.preventDefault();
    if (entry) act(entry);
  }
</script>

{#snippet field({path, value, choices, removable}: EditableField)}
  {const isRemoved = $derived(edits[path] === null)}
  {const text = $derived(edits[path] ?? value)}
  <div class={['field', {changed: isRemoved || text !== value}]}>
    <span>{path}{#if labels.has(text ?? '')}<small>{labels.get(text!)}</small>{/if}{#if text !== value}<small>was {value || 'empty'}</small>{/if}</span>
    {#if removable}
      <label><input type="checkbox" aria-label="Remove {path}" bind:checked={() => isRemoved, on => (edits[path] = on ? null : undefined)} /> Remove</label>
    {/if}
    {#if choices?.length}
      <select class="value" aria-label={path} disabled={isRemoved} bind:value={() => text, chosen => (edits[path] = chosen)}>
        {#each new Set([...choices, value]) as choice (choice)}<option>{choice}</option>{/each}
      </select>
    {:else if value !== undefined}
      <input class="value" aria-label={path} disabled={isRemoved} autocapitalize="off" bind:value={() => text, typed => (edits[path] = typed)} />
    {/if}
  </div>
{/snippet}

<form aria-label="Edit the message" onsubmit={submit}>
  <div class="fields">
    {#each leading as one (one.path)}{@render field(one)}{/each}
    {#if others.length}
      <details>
        <summary>More fields</summary>
        {#each others as one (one.path)}{@render field(one)}{/each}
      </details>
    {/if}
  </div>
  <div class="field">
    <p role="status">{#if broken.length}{message.from} cannot sign for {broken.join(' or ')}. A receiver can detect a forgery.{/if}</p>
    <button class="act strong" disabled={!entry}>Send this lie</button>
  </div>
</form>

<style>
  form { display: grid; gap: 8px; padding-top: 8px; border-top: 1px solid var(--line); }
  .fields { max-height: 340px; overflow-y: auto; }
  .field, label { display: flex; align-items: center; gap: 6px; min-height: 28px; }
  span { flex: 1; font: 14px/16px var(--mono); overflow-wrap: anywhere; }
  small { display: block; font: inherit; color: var(--ink-2); }
  summary { line-height: 28px; color: var(--ink-2); cursor: pointer; }
  p { flex: 1; }
  p, .changed span { color: var(--fault); }
  .value { width: 112px; height: 25px; margin-right: 4px; padding: 0 6px; border: 1px solid var(--line-2); border-radius: 6px; background: var(--bg); }
</style>
