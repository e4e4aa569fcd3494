<!-- What has become of the transaction, how each site stands to it, and who waits for whom. -->
<script lang="ts">
  import type {Explorer} from '../../model/explorer.svelte';
  import {keyName} from '../../model/key_names';
  import {list, span} from '../../model/changes';
  import Icon from '../../ui/Icon.svelte';
  import type {Shown} from '../family';
  import {siteHoldings} from '../picture/holdings';
  import Holdings from '../picture/Holdings.svelte';
  import Sheet from '../picture/Sheet.svelte';
  import {choice, shownAt, transactionsUntil} from './chosen.svelte';
  import {logText} from './log';
  import {kLooks} from './strips';
  import {holdsLocks, nameOf, phaseOf, stateOfSuccessor, type Wait} from './transactions';
  import {verdictOf} from './verdict';

  const {explorer}: {explorer: Explorer} = $props();
  const {focus} = explorer;
  const kWaits = 3, kOthers = 5;

  const known = $derived(transactionsUntil(focus.run!, focus.step));
  const txn = $derived(shownAt(focus as Shown));
  const verdict = $derived(txn && verdictOf(txn, focus.at!, focus.time));
  const waits = $derived(known.waits.filter(w => focus.time < w.end));
  const around = $derived(together(waits.filter(w => w.txn === txn?.id || w.holder === txn?.id)));
  const others = $derived(known.all.filter(t => t !== txn && focus.time < t.end).slice(0, kOthers));
  const downNode = (site: string) => focus.at!.nodes.find(n => n.node === site && !n.up);
  const isStory = $derived(!!focus.run!.opened.key_names);
  const dataOf = (site: string) => focus.at!.nodes.flatMap(n => (n.node === site && siteHoldings(n)?.[0]?.items) || []).join(', ');
  const votes = {yes: 'yes', no: 'no', read_only: 'read-only'};

  // One line for all keys that a transaction wants of another.
  function together(waits: Wait[]) {
    const out = new Map<string, {txn: number; holder: number; keys: string[]; start: number}>();
    for (const {txn, holder, site, key, start} of waits) {
      const id = `${txn}/${holder}`, known = out.get(id) ?? {txn, holder, keys: [], start};
      known.keys.push(`${keyName(key)} at ${site}`);
      out.set(id, known);
    }
    return [...out.values()];
  }
</script>

<Sheet>
  {#if txn && verdict}
    <header>
      <h2 class={{bad: verdict.broken}}>{#if verdict.broken}<Icon name="warning" />{/if}{txn.name}: <span>{verdict.text}</span></h2>
      {#if others.length || choice.txn !== null}
        <div role="group" aria-label="Transaction to show">
          {#if choice.txn !== null}
            <button class="tool" aria-pressed="true" onclick={() => (choice.txn = null)}>{known.all.find(({id}) => id === choice.txn)?.name ?? 'Any'} ×</button>
          {/if}
          {#each others as {id, name} (id)}<button class="tool" onclick={() => (choice.txn = id)}>{name}</button>{/each}
        </div>
      {/if}
    </header>
    <table>
      <thead><tr><th scope="col">Server</th><th scope="col">Vote</th><th scope="col">State</th></tr></thead>
      <tbody>
        {#each txn.parts as part (part.site)}
          {const phase = $derived(phaseOf(txn, part, focus.at!))}
          {const look = $derived(phase && kLooks[phase === 'terminates' ? stateOfSuccessor(part) : phase])}
          {const down = $derived(downNode(part.site))}
          <tr>
            <th scope="row">
              {part.site} {#if part.site === txn.coordinator}<small>coordinator</small>{:else if phase === 'terminates'}<small>new coordinator</small>{/if}
              {#if isStory && !down}<small class="data">{dataOf(part.site)}</small>{/if}
            </th>
            <td>{part.vote ? votes[part.vote] : part.site === txn.coordinator ? '\u2013' : 'not yet'} {#if part.logged.vote}<small>logged</small>{/if}</td>
            <td>
              {#if down}<p class="state down"><b>down</b> <small>{logText(down)}</small></p>
              {:else}
                <p class={['state', look?.bar]} style:--c="var(--{look?.tone ?? 't0'})">
                  <b>{look?.bar ? look.texts.at(-1) : phase === 'asks' ? 'collecting votes' : phase ? 'executing' : 'no record'}</b>
                  {#if holdsLocks(part, focus.time)}<small>holds locks</small>{:else if part.logged.outcome}<small>logged</small>{/if}
                </p>
              {/if}
            </td>
          </tr>
        {/each}
      </tbody>
    </table>
    {#if around.length}
      <ul aria-label="Lock waits">
        {#each around.slice(0, kWaits) as {txn: who, holder, keys, start} (`${who}/${holder}`)}
          <li><b>{nameOf(who)}</b> has waited {span(focus.time - start)} for <b>{nameOf(holder)}</b>: {list(keys)}</li>
        {/each}
        {#if around.length > kWaits}<li>and {around.length - kWaits} more</li>{/if}
      </ul>
    {/if}
  {:else if focus.at!.nodes.some(siteHoldings)}
    <Holdings {explorer} title="No transaction yet. Committed data:" of={siteHoldings} />
    <p>A transaction will get a table here, with each server’s vote and its state.</p>
  {:else}
    <p>No transaction yet.</p>
  {/if}
</Sheet>

<style>
  header { display: flex; flex-wrap: wrap; align-items: center; justify-content: space-between; gap: 0 0.6em; min-height: 32px; }
  header h2 { color: var(--ink); overflow-wrap: anywhere; }
  header .bad { color: var(--fault); display: flex; gap: 0.35em; align-items: center; }
  header div { display: flex; flex-wrap: wrap; }
  table { flex: 1; max-height: 17em; border-collapse: collapse; width: 100%; }
  th, td { text-align: left; font-weight: 400; border-top: 1px solid var(--line-2); padding: 0.2em 0.6em 0.2em 0; }
  thead th { height: 1.6em; border: 0; color: var(--ink-2); }
  tbody th, .state b { font-size: 1.25em; font-weight: 700; }
  small { display: block; font-size: max(16px, 0.85em); font-weight: 400; }
  th small { font-size: max(16px, 0.68em); color: var(--ink-2); }
  th .data { color: var(--ink); overflow-wrap: anywhere; }
  .state { padding: 0.15em 0.6em; border: 3px solid transparent; border-radius: 0.4em; }
  .outlined b { white-space: nowrap; }
  .dashed, .hatched { border: 3px dashed var(--ink-2); }
  .hatched { border-color: var(--ink); background: repeating-linear-gradient(-45deg, var(--line) 0 4px, transparent 4px 10px); }
  .outlined { border-color: var(--c); background: color-mix(in srgb, var(--c) 16%, var(--bg)); }
  .full { background: var(--c); color: var(--on-tone); }
  .down { border-color: var(--fault); color: var(--fault); }
  ul { list-style: none; padding: 0; font-size: max(16px, 0.85em); color: var(--ink-2); }
  li b { color: var(--ink); font-weight: 600; }
  @container (max-width: 360px) {
    th, td { padding-right: 0.3em; }
    .state { padding-inline: 0.2em; }
    .state b { font-size: 1em; }
    .outlined b { white-space: normal; }
  }
</style>
