<!-- The pending events here, in the order in which they are due. The user can make any happen next. -->
<script lang="ts">
  import {arrive} from '../../model/changes';
  import {isBlocked} from '../../model/cuts';
  import type {Explorer} from '../../model/explorer.svelte';
  import {soonest} from '../../model/soonest';

  const {explorer}: {explorer: Explorer} = $props();
  const {focus} = explorer;
  const kMost = 10;
  interface Coming {time: number; text: string; next?: () => Promise<unknown>}

  const timers = $derived(explorer.options.controls
    .filter(n => explorer.shown.includes(n.node))
    .flatMap(n => n.timers.map(t => ({
      time: t.due_ns, text: `${n.node}\u2019s ${t.timer.replaceAll('_', ' ')} timer fires`,
      next: () => explorer.editor.act(t.entry),
    }))));
  const messages = $derived.by(() => {
    const {flights, columns} = focus.run!, {nodes, cuts} = focus.at!, out: Coming[] = [];
    const dueTimes = new Map(explorer.options.messages.map(({event, held, due_ns}) => [event, held ? undefined : due_ns]));
    for (const sent of flights.during(focus.time, focus.step)) {
      const event = explorer.details.get(sent);
      if (!event || flights.isLost(sent, focus.step) || !explorer.shown.includes(focus.run!.name(columns.peer[sent]))) continue;
      const message = `${explorer.family.message(event).says} from ${event.node}`, due = dueTimes.get(sent) ?? -1;
      const isReachable = nodes.some(({node, up}) => up && node === event.peer) && !isBlocked(cuts, event.node!, event.peer!);
      const text = isReachable ? `${event.peer} receives ${message}` : `${message} is due at ${event.peer}`;
      const next = event.kind === 'send' && event.override && !focus.run!.growth ? () => letArrive(sent, event.override!) : undefined;
      out.push({time: due >= focus.time ? due : flights.endOf(sent), text, next});
    }
    return out;
  });
  // Right after what is seen, or as soon as its link allows.
  async function letArrive(sent: number, choice: string) {
    const time = await soonest(explorer.experiment.plan!, sent, choice);
    if (!(await explorer.editor.set(arrive(choice, focus.time + 1 - time)))) return;
    const {columns} = focus.run!;
    await focus.toStep(columns.step[columns.pair[sent]]);
  }
  const coming = $derived([...timers, ...messages].sort((a, b) => a.time - b.time));
</script>

<details>
  <summary>Choose the next event</summary>
  <ol>
    {#each coming.slice(0, kMost) as {time, text, next}, i (i)}
      <li>
        <span>{text} <small>in {((time - focus.time) / 1e6).toFixed(1)} ms</small></span>
        {#if i === 0}<small>next</small>
        {:else if next}<button class="act" aria-label="Next: {text}" onclick={next}>Next</button>{/if}
      </li>
    {:else}<li>No pending messages or timers.</li>
    {/each}
  </ol>
  {#if coming.length > kMost}<small>and {coming.length - kMost} more</small>{/if}
</details>

<style>
  details { margin-top: 14px; border-top: 1px solid var(--line); padding-top: 8px; font-size: 13px; line-height: 18px; }
  summary { cursor: pointer; color: var(--ink-2); line-height: 24px; }
  ol { list-style: none; padding: 0; }
  li { display: flex; justify-content: space-between; align-items: center; gap: 10px; min-height: 40px; border-bottom: 1px solid var(--line); }
  small { color: var(--ink-2); white-space: nowrap; font-size: 12.5px; }
</style>
