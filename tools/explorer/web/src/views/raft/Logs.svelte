<!-- The logs of all servers beside each other: full is committed, dashed is not yet, outlined in red is
     another entry than the one that was committed there. -->
<script lang="ts">
  import {inGroup} from '../../model/changes';
  import type {Explorer} from '../../model/explorer.svelte';
  import NodeGlyph from '../../ui/NodeGlyph.svelte';
  import {toneVar} from '../../ui/theme.svelte';
  import {clashes, type Log} from './log';

  const {explorer}: {explorer: Explorer} = $props();
  const {focus} = explorer;
  const kCell = 38, kLeast = 5, kLonger = 3; // pixels; columns at least, and beyond the longest log

  let width = $state(0);
  const nodes = $derived(focus.at!.nodes.filter(n => explorer.shown.includes(n.node)));
  const logs = $derived(new Map<string, Log>(nodes.map(n => [n.node, explorer.family.log!.of(n.state)])));
  const end = $derived(Math.max(0, ...[...logs.values()].map(log => log.first + log.entries.length - 1)));
  const room = $derived(Math.max(kLeast, Math.floor((width - 62) / kCell)));
  const first = $derived(Math.max(1, end - room + 1)); // the last entries, where not all have room
  const columns = $derived(Math.min(room, Math.max(kLeast, end + kLonger)));
  const violated = $derived(focus.run!.opened.violations.some(v => v.step <= focus.step));
  const wrong = $derived(violated ? clashes([...logs.values()]) : undefined);

  function cell(log: Log, index: number) {
    const entry = log.entries[index - log.first], done = index <= log.committed;
    if (!entry) return {entry, look: index < log.first ? 'gone' : 'void', done, clash: false};
    const clash = violated && wrong?.get(index) !== undefined && wrong?.get(index) !== entry.id;
    return {entry, look: done ? 'done' : 'open', done, clash};
  }
  const anyClash = $derived(violated && [...logs.values()].some(log =>
    log.entries.some((_, i) => cell(log, log.first + i).clash)));
</script>

<div class="logs" bind:clientWidth={width}>
  <div class="row head">
    <h2>Logs</h2>
    <div class="cells" aria-hidden="true">
      {#each {length: columns} as _, i (i)}<span class="cell">{first + i}</span>{/each}
    </div>
  </div>
  {#each nodes as node (node.node)}
    {const log = $derived(logs.get(node.node)!)}
    <div class={['row', {off: !node.up}]}>
      <div class="name"><NodeGlyph look={explorer.look(node)} up={node.up} />{inGroup(node.node)}</div>
      <div class="cells">
        {#each {length: columns} as _, i (i)}
          {const {entry, look, done, clash} = $derived(cell(log, first + i))}
          <span
            class={['cell', look, {clash}]}
            style:--c={entry ? toneVar(entry.tone) : undefined}
            title={entry && `entry ${first + i}: ${entry.says()}, ${done ? 'committed' : 'not known to be committed'}`}
            >{entry?.text ?? ''}</span
          >
        {/each}
      </div>
    </div>
  {/each}
  <p class="key">
    <span><i class="full"></i>committed</span>
    <span><i class="dashed"></i>uncommitted</span>
    {#if anyClash}<span><i class="red"></i>conflicts with a committed entry</span>
    {:else}<span class="wide">number: {explorer.family.log!.number}</span>{/if}
  </p>
</div>

<style>
  .logs { margin-top: 26px; }
  .row { display: grid; grid-template-columns: 62px 1fr; align-items: center; height: 38px; }
  .name { display: flex; align-items: center; gap: 8px; font-weight: 600; white-space: nowrap; }
  .cells { display: flex; gap: 4px; }
  .cell {
    width: 34px; height: 30px; flex: none; border-radius: 6px; border: 1.5px solid transparent;
    font-size: 14px; line-height: 27px; text-align: center; font-weight: 600;
    transition: background-color 0.25s, color 0.25s;
  }
  .done { background: var(--c); color: var(--on-tone); }
  .open { border: 1.5px dashed var(--c); color: var(--c); }
  .void { background: var(--void); }
  .gone { background: var(--sunken); }
  .clash { outline: 2px solid var(--fault); outline-offset: 2px; }
  .off .cells { opacity: 0.6; }
  .head { height: 20px; }
  .head .cell { height: 18px; line-height: 18px; font-weight: 400; font-size: 12px; border: 0; color: var(--ink-3); }
  .key { font-size: 12px; color: var(--ink-2); margin-top: 8px; display: flex; flex-wrap: wrap; gap: 4px 16px; padding-left: 60px; }
  .key i { display: inline-block; width: 13px; height: 12px; border-radius: 3px; vertical-align: -2px; margin-right: 6px; }
  .full { background: var(--ink-2); }
  .dashed { border: 1.5px dashed var(--ink-2); }
  .red { outline: 2px solid var(--fault); outline-offset: 1px; }
  @media (max-width: 719px) {
    .row { grid-template-columns: 54px 1fr; height: 34px; }
    .cells { gap: 3px; }
    .cell { flex: 0 1 34px; height: 28px; line-height: 25px; }
    .key { padding-left: 54px; }
    .wide { display: none; }
  }
</style>
