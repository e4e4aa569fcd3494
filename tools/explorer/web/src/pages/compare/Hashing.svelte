<!-- The ring beside hash mod N, after the last of the reader's changes to the servers. -->
<script lang="ts">
  import {onDestroy} from 'svelte';
  import {startCore} from '../../core/client';
  import {asFailed} from '../../model/experiment.svelte';
  import {toneVar} from '../../ui/theme.svelte';
  import {toneOf} from '../../views/paxos/ballots';
  import Bars from '../../views/picture/Bars.svelte';
  import {loadsOf} from '../../views/ring/ring';
  import RingPicture from '../../views/ring/RingPicture.svelte';
  import {type ComparisonProps, oneOf} from './comparisons';
  import {changesOf, kFewest, kKeys, kMostChanges, kServers, place, type Placement} from './hashing';

  const {state: parameters, set}: ComparisonProps = $props();
  const kTokens = ['1', '4', '32', '128'];
  const kMethods = [['Ring', 'a key belongs to the next token clockwise'], ['Hash mod N', 'a key belongs to server number hash mod N']];

  const tokens = $derived(oneOf(parameters, 'tokens', ['4', ...kTokens]));
  const {members, changes} = $derived(changesOf((parameters.get('changes') ?? 'n5').split('-')));
  const toggled = $derived(changes.map(({server}) => server));
  const canToggle = (server: string) => changes.length < kMostChanges && (members.length > kFewest || !members.includes(server));
  const toggle = (server: string) => canToggle(server) && set({changes: [...toggled, server].join('-')});

  let shown = $state.raw<{both: Placement[]; members: string[]; last?: (typeof changes)[0]}>(), trouble = $state('');
  const core = startCore();
  onDestroy(() => void core.then(one => one.close()));
  let queue: Promise<unknown> = core; // the core holds one run at a time
  $effect(() => {
    const asked = {members, last: changes.at(-1)}, all = toggled, each = Number(tokens);
    let wanted = true;
    queue = queue.then(async () => {
      if (!wanted) return;
      const both = [await place(await core, 'ring', all, each), await place(await core, 'modulo', all, each)];
      if (wanted) shown = {...asked, both};
    }).catch(error => (trouble = asFailed(error).error));
    return () => (wanted = false);
  });
  const share = ({moved}: Placement) => `${Math.round((100 * moved) / kKeys)}%`;
</script>

<h1>The ring beside hash mod N</h1>
<p class={['lead', {bad: trouble}]} role="status">
  {#if trouble}{trouble}
  {:else if shown?.last}
    {shown.last.server} {shown.last.joins ? 'joins' : 'leaves'}. The ring moves {share(shown.both[0])} of the keys, and hash mod N moves
    {share(shown.both[1])}. A long stroke is a key that moved, in the colour of its new server.
  {:else}Each stroke is a key, in the colour of its server. Let a server join or leave.{/if}
</p>
<div class="controls">
  <div role="group" aria-label="Servers">
    {#each kServers as server (server)}
      {const member = $derived(members.includes(server))}
      <button class="act" disabled={!canToggle(server)} onclick={() => toggle(server)}>
        <i class={{member}} style:--c={toneVar(toneOf(server))}></i>{server} {member ? 'leaves' : 'joins'}
      </button>
    {/each}
    <button class="tool" disabled={!changes.length} onclick={() => set({changes: toggled.slice(0, -1).join('-')})}>Undo</button>
    <button class="tool" disabled={!changes.length} onclick={() => set({changes: ''})}>Reset</button>
  </div>
  <div role="group" aria-label="Tokens per server">
    Tokens per server
    {#each kTokens as count (count)}<button class="tool" aria-pressed={count === tokens} onclick={() => set({tokens: count})}>{count}</button>{/each}
  </div>
</div>
{#if shown}
  <div class="both">
    {#each shown.both as {tokens: placed, keys, moved, needless}, i (i)}
      <section aria-label={kMethods[i][0]}>
        <h2><b>{kMethods[i][0]}</b> {kMethods[i][1]}</h2>
        <RingPicture
          tokens={placed}
          {keys}
          strong={shown.last ? [shown.last.server] : shown.members}
          choose={toggle}
          figure={shown.last ? [`${moved}`, `of ${kKeys} keys move,`, `${needless} unnecessarily`] : [`${kKeys}`, 'keys']}
        />
      </section>
    {/each}
    {#each shown.both as {keys}, i (i)}
      <div class="loads"><Bars title="{kMethods[i][0]}: keys per server" bars={loadsOf(shown.members, keys)} /></div>
    {/each}
  </div>
{/if}

<style>
  i { display: inline-block; width: 10px; height: 10px; margin-right: 6px; border-radius: 5px; border: 1.5px solid var(--c); }
  .member { background: var(--c); }
  .act { min-width: 94px; padding: 0 8px; }
  .both { display: grid; grid-template-columns: 1fr 1fr; gap: 0 clamp(8px, 4vw, 56px); border-top: 1px solid var(--line); padding-top: 10px; }
  section { display: flex; flex-direction: column; min-width: 0; height: clamp(250px, min(100vh - 440px, 48vw + 40px), 640px); }
  h2 { font-size: 13px; line-height: 18px; font-weight: 400; }
  b { color: var(--ink); font-size: 14px; margin-right: 4px; }
  .loads :global(.head) { margin-top: 8px; }
  @media (max-width: 719px) {
    h2 { min-height: 56px; }
    b { display: block; }
    .loads { grid-column: 1 / -1; }
  }
</style>
