<!-- The logs of all servers. A full cell is an entry that its server knows to be committed, and a red
     outline marks one that conflicts with a committed entry. Each row has the leader's indexes for it. -->
<script lang="ts">
  import {inGroup} from '../../model/changes';
  import type {Explorer} from '../../model/explorer.svelte';
  import {statementsOf} from '../../model/truth';
  import NodeGlyph from '../../ui/NodeGlyph.svelte';
  import {toneVar} from '../../ui/theme.svelte';
  import {clashes, type Log} from './log';

  const {explorer}: {explorer: Explorer} = $props();
  const {focus} = explorer;
  const kLeast = 4, kLonger = 3; // columns at least, and beyond the longest log
  const kName = 62, kIndexes = 76; // pixels

  let width = $state(0);
  const nodes = $derived(focus.at!.nodes.filter(n => explorer.shown.includes(n.node)));
  const logs = $derived(new Map<string, Log>(nodes.map(n => [n.node, explorer.family.log!.of(n.state)])));
  const end = $derived(Math.max(0, ...[...logs.values()].map(log => log.first + log.entries.length - 1)));
  const tracks = $derived(!!explorer.family.log!.progress);
  const settled = $derived(explorer.family.log!.settled ?? 'committed');
  const captions = $derived(!!focus.run!.opened.key_names); // a story has few commands, and each matters
  const room = $derived(Math.max(kLeast, Math.floor((width - kName - (tracks ? kIndexes : 0)) / (captions ? 48 : 38))));
  // A partition may leave several leaders: the selected one counts, or else that of the highest term.
  const leaders = $derived(nodes.filter(n => n.up && logs.get(n.node)!.progress)
    .sort((a, b) => explorer.look(b)!.tone - explorer.look(a)!.tone).map(n => n.node));
  const leader = $derived(leaders.find(name => name === focus.node) ?? leaders.at(0));
  const progressOf = (name: string) => (leader && name !== leader ? logs.get(leader)!.progress![inGroup(name)] : undefined);
  const voters = $derived((leader && logs.get(leader)!.voters) || []);
  const columns = $derived(Math.min(room, Math.max(kLeast, end + kLonger)));
  const violated = $derived(focus.run!.opened.violations.some(v => v.step <= focus.step));
  const wrong = $derived(violated ? clashes([...logs.values()]) : undefined);

  const prefix = $derived(Number(statementsOf(focus.at!, 'committed_prefix')[0]?.fields!.index ?? 0));
  const beyond = $derived(statementsOf(focus.at!, 'chosen_slot').map(({fields}) => fields!.slot));
  const isSettled = (index: number) => index <= prefix || beyond.includes(index);

  const compacted = (log: Log) => log.compacted ?? log.first - 1;
  function cell(log: Log, index: number) {
    const entry = log.entries[index - log.first], done = index <= log.committed;
    if (!entry) return {entry, look: index <= compacted(log) ? 'gone' : 'void', done, clash: false};
    const clash = violated && wrong?.get(index) !== undefined && wrong?.get(index) !== entry.id;
    return {entry, look: done ? 'done' : 'open', done, clash};
  }
  const firstClash = $derived(Math.min(...[...logs.values()].flatMap(log =>
    log.entries.flatMap((_, i) => (cell(log, log.first + i).clash ? log.first + i : [])))));
  // If not all entries have room, the table shows the first conflict, or else the last entries.
  const first = $derived(Math.max(1, Math.min(firstClash - 1, end + Number(tracks) - room + 1)));
  const anyCompacted = $derived([...logs.values()].some(log => first <= compacted(log)));
</script>

<div class={['logs', {tracks, captions}]} bind:clientWidth={width}>
  <div class="row head">
    <h2>Logs</h2>
    <div class="cells" aria-hidden="true">
      {#each {length: columns} as _, i (i)}<span class={['cell', {settled: isSettled(first + i)}]}>{first + i}{isSettled(first + i) ? '✓' : ''}</span>{/each}
    </div>
    {#if leader}<span class="index">match</span><span class="index">next</span>{/if}
  </div>
  {#each nodes as node (node.node)}
    {const log = $derived(logs.get(node.node)!)}
    {const progress = $derived(progressOf(node.node))}
    <div class={['row', {off: !node.up}]}>
      <div class="name"><NodeGlyph look={explorer.look(node)} up={node.up} />{inGroup(node.node)}</div>
      <div class="cells">
        {#each {length: columns} as _, i (i)}
          {const {entry, look, done, clash} = $derived(cell(log, first + i))}
          <span
            class={['cell', look, {clash, match: progress?.match_index === first + i, next: progress?.next_index === first + i}]}
            style:--c={entry ? toneVar(entry.tone) : undefined}
            title={entry ? `entry ${first + i}: ${entry.says()}; ${inGroup(node.node)} ${done ? 'knows' : 'does not know'} that it is ${settled}`
              : look === 'gone' ? `entry ${first + i} is compacted into a snapshot` : undefined}
            >{entry?.text ?? (look === 'gone' ? 'S' : '')}{#if captions && entry?.caption}<small>{entry.caption}</small>{/if}</span
          >
        {/each}
      </div>
      {#if progress}
        <span class="index" title="{leader}’s matchIndex for {node.node}">{progress.match_index}</span>
        <span class="index" title="{leader}’s nextIndex for {node.node}">{progress.next_index}</span>
      {/if}
    </div>
  {/each}
  {#if voters.some(list => list.length < nodes.length)}
    <p class="voters">{inGroup(leader!)} needs {voters.map(list => `a majority of {${list.join(', ')}}`).join(' and ')}.</p>
  {/if}
  <p class="key">
    {#if prefix || beyond.length}<span>✓ index is {settled}</span>{/if}
    <span><i class="full"></i>server knows it is {settled}</span>
    <span><i class="dashed"></i>does not know</span>
    {#if anyCompacted}<span><b>S</b> in a snapshot</span>{/if}
    {#if leader}<span>{inGroup(leader)}’s <i class="dot"></i>matchIndex, <i class="arrow"></i>nextIndex</span>{/if}
    {#if firstClash < Infinity}<span><i class="red"></i>conflicts with a {settled} entry</span>
    {:else}<span class="wide">number: {explorer.family.log!.number}</span>{/if}
  </p>
</div>

<style>
  .logs { margin-top: 26px; }
  .row { display: grid; grid-template-columns: 62px 1fr; align-items: center; height: var(--log-row, 38px); }
  .tracks .row { grid-template-columns: 62px minmax(0, 1fr) 42px 34px; }
  .index { font-size: 12px; color: var(--ink-2); text-align: right; }
  .name { display: flex; align-items: center; gap: 8px; font-weight: 600; white-space: nowrap; }
  .cells { display: flex; gap: 4px; }
  .cell {
    width: 34px; height: calc(var(--log-row, 38px) - 8px); flex: none; border-radius: 6px; border: 1.5px solid transparent;
    font-size: 14px; line-height: calc(var(--log-row, 38px) - 11px); text-align: center; font-weight: 600;
    position: relative; transition: background-color 0.25s, color 0.25s;
  }
  .captions .cell { width: 44px; flex-basis: 44px; }
  .cell:has(small) { font-size: 12px; line-height: calc(var(--log-row, 38px) / 2 - 6px); }
  small { display: block; font-size: 11px; font-weight: 500; letter-spacing: -0.03em; white-space: nowrap; overflow: hidden; text-overflow: ellipsis; }
  .voters { font-size: 13px; margin-top: 8px; }
  .match::before, .next::after { content: ''; position: absolute; top: calc(100% + 2px); left: calc(50% - 3px); }
  .match::before, .key .dot { width: 6px; height: 6px; border-radius: 3px; background: var(--ink); }
  .next::after, .key .arrow { width: 8px; height: 6px; border-radius: 0; background: var(--ink); clip-path: polygon(50% 0, 100% 100%, 0 100%); }
  .match.next::before { margin-left: -8px; }
  .key :is(.dot, .arrow) { vertical-align: 1px; margin-right: 4px; }
  .done { background: var(--c); color: var(--on-tone); }
  .open { border: 1.5px dashed var(--c); color: var(--c); }
  .void { background: var(--void); }
  .gone { background: var(--line); color: var(--ink-2); font-weight: 400; }
  .clash { outline: 2px solid var(--fault); outline-offset: 2px; }
  .off .cells { opacity: 0.6; }
  .head { height: 20px; }
  .head .cell { height: 18px; line-height: 18px; font-weight: 400; font-size: 12px; border: 0; color: var(--ink-3); }
  .head .settled { color: var(--ink); white-space: nowrap; }
  .key { font-size: 12px; color: var(--ink-2); margin-top: 8px; display: flex; flex-wrap: wrap; gap: 0 16px; }
  .key i { display: inline-block; width: 13px; height: 12px; border-radius: 3px; vertical-align: -2px; margin-right: 6px; }
  .full { background: var(--ink-2); }
  .dashed { border: 1.5px dashed var(--ink-2); }
  .red { outline: 2px solid var(--fault); outline-offset: -2px; }
  @media (max-width: 719px) {
    .row { grid-template-columns: 54px 1fr; height: 36px; }
    .cells { gap: 3px; }
    .cell { flex: 0 1 34px; height: 28px; line-height: 25px; }
    .wide { display: none; }
  }
</style>
