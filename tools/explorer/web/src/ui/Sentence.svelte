<!-- One sentence leads: what the story says of this moment, and why it matters. -->
<script lang="ts">
  import {seconds} from '../model/changes';
  import type {Explorer} from '../model/explorer.svelte';
  import {leading, prose, together} from '../model/story';
  import Icon from './Icon.svelte';

  const {explorer}: {explorer: Explorer} = $props();
  const {focus, player} = explorer;
  const said = $derived(leading(focus.run!, explorer.family, focus.step, player.playing));
  const [headline, ...output] = $derived(said.text.split('\n')); // such as a program's traceback
</script>

<div class="sentence">
  <p class="when">
    {#if said.violated}<span class="bad"><Icon name="warning" />{said.violated}</span>
    {:else}{seconds(said.time)}{/if}
  </p>
  <p class="say" aria-live={player.playing ? 'off' : 'polite'}>{together(headline)}</p>
  {#if output.length}<pre>{output.join('\n')}</pre>{/if}
  {#if said.why}<p class="why">{prose(said.why)}</p>{/if}
</div>

<style>
  .sentence { flex: none; min-height: 88px; }
  .when { font-size: 13px; color: var(--ink-3); height: 20px; }
  .bad { color: var(--fault); font-weight: 600; display: inline-flex; gap: 7px; align-items: center; }
  .say { font-size: 17px; line-height: 22px; font-weight: 580; letter-spacing: -0.01em; text-wrap: pretty; }
  .why { font-size: 13px; line-height: 18px; color: var(--ink-2); margin: 4px 0; text-wrap: pretty; }
  pre { margin-top: 4px; font: 12px/16px var(--mono); white-space: pre-wrap; overflow-wrap: anywhere; }
</style>
