<!-- This step in a sentence, what it came from, and the node it was at, with what changed in it. -->
<script lang="ts">
  import type {Explorer} from '../../model/explorer.svelte';
  import {inSentence, sentence} from '../../model/story';
  import NodeGlyph from '../NodeGlyph.svelte';
  import Coming from './Coming.svelte';
  import {stepText} from './steps';

  const {explorer}: {explorer: Explorer} = $props();
  const {focus, player} = explorer;

  const text = $derived(stepText(explorer, focus.step));
  const cause = $derived(focus.run!.causeOf(focus.step));
  const name = $derived(explorer.subject);
  const now = $derived(focus.at!.nodes.find(n => n.node === name));
  const was = $derived(focus.before!.nodes.find(n => n.node === name));
  const look = $derived(now ? explorer.look(now) : null);
  const role = $derived(now && (now.up ? inSentence(look?.role) : focus.run!.whyDown(name, focus.step)));
  const oldRole = $derived(was && (was.up ? inSentence(explorer.look(was, focus.before!)?.role) : focus.run!.whyDown(name, focus.step - 1)));
  const facts = $derived(now ? explorer.family.facts(now, focus.at!) : []);
  const old = $derived(new Map(was ? explorer.family.facts(was, focus.before!) : []));
</script>

<div class="step">
  {#if player.playing}
    <p class="because">Pause to see each step and its cause.</p>
  {:else}
    <p class="now">{sentence(text)}</p>
    {#if cause > 0}
      <button class="because" onclick={() => player.toStep(cause)}><b>Cause:</b> {stepText(explorer, cause)}</button>
    {/if}
  {/if}
</div>
{#if now}
  <p class="who">
    <NodeGlyph {look} up={now.up} size={18} />{name}
    <small>{#if oldRole !== role}{oldRole} → <b>{role}</b>{:else}{role}{/if}</small>
  </p>
  <dl class="facts">
    {#each facts as [title, value] (title)}
      {const before = $derived(old.get(title))}
      <div class={{new: before !== undefined && before !== value}}>
        <dt>{title}</dt>
        <dd>{#if before !== undefined && before !== value}<s>{before}</s>{/if}{value}</dd>
      </div>
    {/each}
  </dl>
{/if}
{#if focus.run!.source.simulated && !player.playing}<Coming {explorer} />{/if}

<style>
  .step { min-height: 88px; }
  .now { font-size: 15px; line-height: 22px; text-wrap: pretty; overflow-wrap: anywhere; }
  .because { text-align: left; font-size: 13px; line-height: 18px; color: var(--ink-2); margin-top: 6px; text-wrap: pretty; }
  button.because:hover { color: var(--ink); }
  .who { margin-top: 12px; display: flex; align-items: center; gap: 9px; font-size: 17px; line-height: 24px; font-weight: 620; }
  .who small { font-size: 14px; font-weight: 400; color: var(--ink-2); }
  .who b { color: var(--ink); font-weight: 600; }
  .facts { margin-top: 14px; }
  .facts div { display: flex; justify-content: space-between; gap: 12px; padding: 7px 0; border-top: 1px solid var(--line); }
  dt { color: var(--ink-2); }
  dd { text-align: right; overflow-wrap: anywhere; }
  .new dd { font-weight: 600; }
  s { color: var(--ink-3); font-weight: 400; text-decoration: none; }
  s::after { content: '→'; margin: 0 6px; }
</style>
