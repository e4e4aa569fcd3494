<!-- The ring of a run at this moment. A server is selected by its arc, its name or its button. -->
<script lang="ts">
  import {lengthOf} from '../../core/lists';
  import {list} from '../../model/changes';
  import {keyName} from '../../model/key_names';
  import type {Explorer} from '../../model/explorer.svelte';
  import {toneVar} from '../../ui/theme.svelte';
  import type {Fields} from '../family';
  import {toneOf} from '../paxos/ballots';
  import {factsUntil} from '../picture/facts';
  import {hintsAt} from './replicas';
  import {keyNamesOf, Rings} from './ring';
  import RingPicture from './RingPicture.svelte';

  const {explorer}: {explorer: Explorer} = $props();
  const {focus} = explorer;

  const facts = $derived(factsUntil(focus.run!, focus.step)), rings = $derived(new Rings(facts));
  const ring = $derived(rings.at(focus.time));
  const {tokens = [], keys = [], joined = [], left = [], members = [], moved = 0, older = 0} = $derived(ring ?? ({} as Partial<NonNullable<typeof ring>>));
  const change = $derived([joined.length ? `${list(joined)} joined` : '', left.length ? `${list(left)} left` : ''].filter(Boolean).join(', '));
  // A server reports its tokens when it adopts the ring.
  const joining = $derived(joined.filter(name => !tokens.some(({node}) => node === name)));
  // A comparison of placements stores nothing, and gives each key one owner.
  const stores = $derived(focus.at!.nodes.flatMap(({state}) => [(state as Fields | null)?.store].filter(store => store !== undefined)));
  const holders = $derived(stores.length ? stores.filter(lengthOf).length : new Set(keys.map(({owner}) => owner)).size);
  const figure = $derived.by((): [string, ...string[]] => {
    if (change && older && !joining.length) return [`${moved}`, `of ${older} ${older === 1 ? 'key' : 'keys'} moved`, `after ${change}`];
    const where = holders ? `on ${holders} ${holders === 1 ? 'server' : 'servers'}` : 'stored';
    return [`${keys.length}`, `${keys.length === 1 ? 'key' : 'keys'} ${where}`, ...joining.map(name => `${name} is joining`)];
  });
  const hints = $derived(explorer.shown.map(server => ({server, keys: hintsAt(server, facts)})));
  const given = $derived(keyNamesOf(explorer.experiment.plan));

  function choose(node: string) {
    void explorer.player.stop();
    focus.choose(focus.node === node ? {} : {node});
  }
</script>

<div class="ring">
  <RingPicture
    {tokens}
    {keys}
    {choose}
    {figure}
    nameOf={key => given[key] ?? keyName(key)}
    hintedAt={key => hints.filter(({keys}) => keys.has(key)).map(({server}) => server)}
    strong={focus.node ? [focus.node] : joined}
  />
  <div class="servers" role="group" aria-label="Servers">
    {#each focus.at!.nodes.filter(n => explorer.shown.includes(n.node)) as {node, up} (node)}
      <button class="tool" aria-pressed={focus.node === node} onclick={() => choose(node)}>
        <i class={{out: !members.includes(node)}} style:--c={toneVar(toneOf(node))}></i>{#if up}{node}{:else}<s>{node}</s><span class="sr">down</span>{/if}
      </button>
    {/each}
  </div>
  <p>
    <span><i class="arc"></i>a server’s range</span><span><i class="token"></i>token</span>
    <span><i class="short"></i>key</span><span><i class="long"></i>moved key</span>
  </p>
</div>

<style>
  .ring { flex: 1; min-height: 226px; display: grid; grid-template: minmax(0, 1fr) auto / minmax(0, 1fr) auto; }
  .servers { display: grid; align-content: safe center; justify-items: start; height: 0; min-height: 100%; overflow-y: auto; font-size: 13px; }
  button { position: relative; gap: 5px; height: 28px; padding: 0 6px; }
  button i { width: 10px; height: 10px; border-radius: 5px; border: 1.5px solid var(--c); background: var(--c); }
  button .out { background: none; }
  s { color: var(--fault); }
  p { grid-column: 1 / -1; display: flex; flex-wrap: wrap; justify-content: center; gap: 2px 12px; font-size: 12px; line-height: 16px; color: var(--ink-2); padding: 4px 0; }
  span { display: inline-flex; align-items: center; gap: 6px; white-space: nowrap; }
  p i { background: var(--ink-2); width: 2px; height: 7px; }
  p .arc { width: 18px; height: 7px; opacity: 0.5; }
  p .token { height: 13px; width: 1.5px; background: var(--ink); }
  p .long { height: 15px; width: 3px; }
</style>
