<!-- The fields of one value; long lists show their last items first. -->
<script lang="ts">
  import {lengthOf, membersOf} from '../../core/lists';
  import type {Json} from '../../core/protocol';
  import Self from './Branch.svelte';

  const {value, before, open = false}: {value: Json; before: Json | undefined; open?: boolean} = $props();
  const kMost = 40, kNever = '-9223372036854775808'; // the time of what has not happened
  const kLabelMark = '\ufdd0'; // see `AskAt`
  const unfolded: {[name: string]: boolean} = $state({}); // the rest is not in the document

  const shown = $derived(Array.isArray(value) ? membersOf(value).slice(-kMost).reverse() : membersOf(value));
  const left = $derived(lengthOf(value) - shown.length);
  const old = $derived(Object.fromEntries(membersOf(before)));
  const isPlain = (v: Json) => v === null || typeof v !== 'object' || Object.keys(v).length === 0;
  const plain = (v: Json) => (v === null ? 'none' : typeof v === 'object' ? 'empty' : v === kNever ? 'never' : String(v).replace(kLabelMark, ''));
  const size = (v: Json) => (Array.isArray(v) ? lengthOf(v).toLocaleString('en') : '');
  const differs = (a: Json | undefined, b: Json) => a !== b && JSON.stringify(a) !== JSON.stringify(b);
</script>

<ul class={{root: open}}>
  {#each shown as [name, item] (name)}
    {const changed = $derived(before !== undefined && differs(old[name], item))}
    <li class={{changed}}>
      {#if isPlain(item)}
        <span class="name">{name}</span>
        <span class="value">{plain(item)}</span>
        {#if changed && old[name] !== undefined && isPlain(old[name])}<span class="old">was {plain(old[name])}</span>{/if}
      {:else}
        <details ontoggle={event => (unfolded[name] = event.currentTarget.open)}>
          <summary><span class="name">{name}</span> <span class="old">{size(item)}</span></summary>
          {#if unfolded[name]}<Self value={item} before={old[name]} />{/if}
        </details>
      {/if}
    </li>
  {/each}
  {#if left > 0}<li class="old">and {left.toLocaleString('en')} earlier</li>{/if}
</ul>

<style>
  ul { list-style: none; padding: 0 0 0 14px; font-size: 13px; line-height: 22px; }
  .root { padding: 0; }
  li { overflow-wrap: anywhere; }
  .name { color: var(--ink-2); }
  .value { margin-left: 6px; }
  .old { color: var(--ink-3); margin-left: 6px; }
  .changed > .name, .changed > details > summary > .name { color: var(--ink); font-weight: 600; }
  .changed > .value { font-weight: 600; }
  summary { cursor: pointer; }
</style>
