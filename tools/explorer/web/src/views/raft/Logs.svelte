<!-- The logs of all servers. A full cell is an entry that its server knows to be committed, and a red
     outline marks one that conflicts with a committed entry. Each row has the leader's indexes for it. -->
<script lang="ts">
  import {inGroup} from '../../model/changes';
  import type {Explorer} from '../../model/explorer.svelte';
  import {statementsOf} from '../../model/truth';
  import NodeGlyph from '../../ui/NodeGlyph.svelte';
  import {toneVar} from '../../ui/theme.svelte';
  import {clashes} from './log';
  import type {Log} from '../../model/log';

  const {explorer}: {explorer: Explorer} = $props();
  const {focus} = explorer;
  const kWanted = 10; // columns; cells shrink before there are fewer
  const kName = 46, kIndexes = 42, kShortCaption = 3; // pixels, pixels, characters

  let width = $state(440);
  let paged = $state<number>(); // the first index, while the reader looks at other entries than the usual ones
  const nodes = $derived(focus.at!.nodes.filter(n => explorer.shown.includes(n.node)));
  const logs = $derived(new Map<string, Log>(nodes.map(n => [n.node, explorer.family.log!.of(n.state)])));
  const end = $derived(Math.max(0, ...[...logs.values()].map(log => log.first + log.entries.length - 1)));
  const tracks = $derived(!!explorer.family.log!.progress);
  const settled = $derived(explorer.family.log!.settled ?? 'committed');
  // A story has few commands, and each matters. So do those of the user's program.
  const captions = $derived(!!focus.run!.opened.key_names || focus.run!.opened.protocol === 'maelstrom');
  const fitting = (pitch: number) => Math.floor((width - kName - (tracks ? kIndexes : 0)) / pitch);
  const columns = $derived(Math.max(1, fitting(captions ? 46 : 36), Math.min(kWanted, fitting(captions ? 31 : 22))));
  // A partition may leave several leaders: the selected one counts, or else that of the highest term.
  const leaders = $derived(nodes.filter(n => n.up && logs.get(n.node)!.progress)
    .sort((a, b) => explorer.look(b)!.tone - explorer.look(a)!.tone).map(n => n.node));
  const leader = $derived(leaders.find(name => name === focus.node) ?? leaders.at(0));
  const progressOf = (name: string) => (leader && name !== leader ? logs.get(leader)!.progress![inGroup(name)] : undefined);
  const voters = $derived((leader && logs.get(leader)!.voters) || []);
  const violated = $derived(focus.run!.opened.violations.some(v => v.step <= focus.step));
  const wrong = $derived(violated ? clashes([...logs.values()]) : undefined);

  const prefix = $derived(Number(statementsOf(focus.at!, 'committed_prefix')[0]?.fields!.index ?? 0));
  const beyond = $derived(statementsOf(focus.at!, 'chosen_slot').map(({fields}) => fields!.slot));
  const isSettled = (index: number) => index <= prefix || beyond.includes(index);

  const compacted = (log: Log) => log.compacted ?? log.first - 1;
  function cell(log: Log, index: number) {
    const entry = log.entries[index - log.first], done = index <= log.committed;
    if (!entry) return {entry, look: index <= compacted(log) ? 'gone' : index < log.first ? 'omitted' : 'void', done, clash: false};
    const clash = violated && wrong?.get(index) !== undefined && wrong?.get(index) !== entry.id;
    return {entry, look: done ? 'done' : 'open', done, clash};
  }
  const firstClash = $derived(Math.min(...[...logs.values()].flatMap(log =>
    log.entries.flatMap((_, i) => (cell(log, log.first + i).clash ? log.first + i : [])))));
  // If not all entries have room, the table shows the first conflict, or else the last entries.
  const latest = $derived(Math.max(1, end - columns + 1)), usual = $derived(Math.max(1, Math.min(firstClash - 1, latest)));
  const first = $derived(Math.min(paged ?? usual, latest));
  const indexes = $derived(Array.from({length: columns}, (_, i) => first + i));
  function turn(pages: number) {
    const to = Math.max(1, Math.min(latest, first + pages * columns));
    paged = to === usual ? undefined : to;
  }
  const isWide = (index: number) => captions && [...logs.values()].some(log => (cell(log, index).entry?.caption?.length ?? 0) > kShortCaption);
  const widths = $derived(indexes.map(index => `minmax(0, ${isWide(index) ? 1.3 : 1}fr)`).join(' '));
  const kAbsent: {[look: string]: {text: string; says: string} | undefined} = {
    gone: {text: 'S', says: 'is compacted into a snapshot'},
    omitted: {text: '…', says: 'is too old to be shown; go to an earlier moment'},
  };
  const anyCompacted = $derived([...logs.values()].some(log => first <= compacted(log)));
</script>

<div class={['logs', {tracks}]} style:--widths={widths} bind:clientWidth={width}>
  <header>
    <h2>Logs</h2>
    {#if latest > 1}
      <button class="tool" aria-label="Earlier entries" aria-disabled={first === 1} onclick={() => turn(-1)}>‹ Earlier</button>
      <span>{first}–{indexes.at(-1)} of {end}</span>
      <button class="tool" aria-label="Later entries" aria-disabled={first === latest} onclick={() => turn(1)}>Later ›</button>
    {/if}
  </header>
  <div class="row head">
    <div class="cells" aria-hidden="true">
      {#each indexes as index, i (i)}<span class={['cell', {settled: isSettled(index)}]}>{index}</span>{/each}
    </div>
    {#if leader}<span class="index">match<br />next</span>{/if}
  </div>
  {#each nodes as node (node.node)}
    {const log = $derived(logs.get(node.node)!)}
    {const progress = $derived(progressOf(node.node))}
    <div class={['row', {off: !node.up}]}>
      <div class="name"><NodeGlyph look={explorer.look(node)} up={node.up} />{inGroup(node.node)}</div>
      <div class="cells">
        {#each indexes as index, i (i)}
          {const {entry, look, done, clash} = $derived(cell(log, index))}
          <span
            class={['cell', look, {clash, match: progress?.match_index === index, next: progress?.next_index === index}]}
            style:--c={entry ? toneVar(entry.tone) : undefined}
            title={entry ? `entry ${index}: ${entry.says()}; ${inGroup(node.node)} ${done ? 'knows' : 'does not know'} that it is ${settled}`
              : kAbsent[look] && `entry ${index} ${kAbsent[look].says}`}
            >{entry?.text ?? kAbsent[look]?.text}{#if captions && entry?.caption}<small class={{long: entry.caption.length > kShortCaption}}>{entry.caption}</small>{/if}</span
          >
        {/each}
        {#if progress?.next_index === first + columns}<span class="beyond next"></span>{/if}
      </div>
      {#if progress}
        <span class="index" title="{leader}’s matchIndex and nextIndex for {node.node}">{progress.match_index}<br />{progress.next_index}</span>
      {/if}
    </div>
  {/each}
  {#if voters.some(list => list.length < nodes.length)}
    <p class="voters">{inGroup(leader!)} needs {voters.map(list => `a majority of {${list.join(', ')}}`).join(' and ')}.</p>
  {/if}
  <p class="key">
    {#if prefix || beyond.length}<span><i class="settled"></i>index is {settled}</span>{/if}
    <span><i class="full"></i>server knows it is {settled}</span>
    <span><i class="dashed"></i>does not know</span>
    {#if anyCompacted}<span><b>S</b> in a snapshot</span>{/if}
    {#if leader}<span>{inGroup(leader)}’s <i class="dot"></i>matchIndex, <i class="arrow"></i>nextIndex</span>{/if}
    {#if firstClash < Infinity}<span><i class="red"></i>conflicts with a {settled} entry</span>
    {:else}<span class="wide">number: {explorer.family.log!.number}</span>{/if}
  </p>
</div>

<style>
  .logs { margin-top: 8px; }
  header { display: flex; align-items: center; height: 24px; font-size: 13px; color: var(--ink-2); white-space: nowrap; }
  header h2 { width: 40px; }
  header .tool { height: 24px; padding: 0 6px; color: var(--ink); }
  header [aria-disabled='true'] { opacity: 0.45; cursor: default; }
  .row { display: grid; grid-template-columns: 46px minmax(0, 1fr); align-items: center; height: var(--log-row, 38px); }
  .tracks .row { grid-template-columns: 46px minmax(0, 1fr) 42px; }
  .index { font-size: 12px; line-height: 13px; color: var(--ink-2); text-align: right; }
  .name { display: flex; align-items: center; gap: 4px; font-weight: 600; white-space: nowrap; }
  .cells { grid-column: 2; position: relative; display: grid; grid-template-columns: var(--widths); gap: 2px; }
  .cell {
    height: calc(var(--log-row, 38px) - 8px); border-radius: 5px; border: 1.5px solid transparent;
    font-size: 14px; line-height: calc(var(--log-row, 38px) - 11px); text-align: center; font-weight: 600;
    position: relative; transition: background-color 0.25s, color 0.25s;
  }
  .beyond { position: absolute; left: 100%; width: 16px; height: calc(100% - 1px); }
  .cell:has(small) { font-size: 12px; line-height: calc(var(--log-row, 38px) / 2 - 5.5px); }
  small { display: block; margin: 0 -1px; font-size: 12px; font-weight: 500; letter-spacing: -0.05em; white-space: nowrap; overflow: hidden; text-overflow: ellipsis; }
  .long { margin: 0 calc(-10% - 1px); scale: 0.83 1; }
  .voters { font-size: 13px; margin-top: 8px; }
  .match::before, .next::after { content: ''; position: absolute; top: calc(100% + 2px); left: calc(50% - 3px); }
  .match::before, .key .dot { width: 6px; height: 6px; border-radius: 3px; background: var(--ink); }
  .next::after, .key .arrow { width: 8px; height: 6px; border-radius: 0; background: var(--ink); clip-path: polygon(50% 0, 100% 100%, 0 100%); }
  .match.next::before { margin-left: -8px; }
  .key :is(.dot, .arrow) { vertical-align: 1px; margin-right: 4px; }
  .done { background: var(--c); color: var(--on-tone); }
  .open { border: 1.5px dashed var(--c); color: var(--c); }
  .void, .omitted { background: var(--void); }
  .gone { background: var(--line); color: var(--ink-2); font-weight: 400; }
  .clash { outline: 2px solid var(--fault); outline-offset: 2px; }
  .off .name { color: var(--fault); }
  .off .done { background: color-mix(in srgb, var(--c) 25%, var(--bg)); color: var(--ink); }
  .head { height: 20px; grid-template-rows: 20px; align-items: end; }
  .head .cell { height: 18px; line-height: 16px; font-weight: 400; font-size: 12px; border: 0; color: var(--ink-3); }
  .head .settled, .key i.settled { color: var(--ink); border-radius: 0; border-bottom: 2px solid var(--ink); }
  .key { font-size: 12px; color: var(--ink-2); margin-top: 8px; display: flex; flex-wrap: wrap; gap: 0 16px; }
  .key i { display: inline-block; width: 13px; height: 12px; border-radius: 3px; vertical-align: -2px; margin-right: 6px; }
  .full { background: var(--ink-2); }
  .dashed { border: 1.5px dashed var(--ink-2); }
  .red { outline: 2px solid var(--fault); outline-offset: -2px; }
  @media (max-width: 719px) { .wide { display: none; } }
</style>
