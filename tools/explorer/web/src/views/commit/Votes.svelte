<!-- What has become of the transaction, how each site stands to it, and who waits for whom. -->
<script lang="ts">
  import type {Explorer} from '../../model/explorer.svelte';
  import {keyName} from '../../model/key_names';
  import {list} from '../../model/changes';
  import Icon from '../../ui/Icon.svelte';
  import type {Shown} from '../family';
  import {siteHoldings} from '../picture/holdings';
  import Holdings from '../picture/Holdings.svelte';
  import {choice, shownAt, transactionsUntil} from './chosen.svelte';
  import {logText} from './log';
  import {kLooks} from './strips';
  import {nameOf, phaseOf, type Wait} from './transactions';
  import {span, verdictOf} from './verdict';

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
  const dataOf = (site: string) => focus.at!.nodes.flatMap(n => (n.node === site && siteHoldings(n)?.[0]?.items) || []).join(', ') || '\u2013';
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

{#if txn && verdict}
  <section>
    <header>
      <h2>{nameOf(txn.id)}, coordinated by {txn.coordinator}</h2>
      {#if others.length || choice.txn !== null}
        <div role="group" aria-label="Transaction to show">
          {#if choice.txn !== null}
            <button class="tool" aria-pressed="true" onclick={() => (choice.txn = null)}>{nameOf(choice.txn)} ×</button>
          {/if}
          {#each others as {id} (id)}<button class="tool" onclick={() => (choice.txn = id)}>{nameOf(id)}</button>{/each}
        </div>
      {/if}
    </header>
    <h3 class={{bad: verdict.broken}}>{#if verdict.broken}<Icon name="warning" />{/if}{verdict.text}</h3>
    <p>{verdict.why}</p>
    <table>
      <thead><tr><th scope="col">Node</th><th scope="col">Vote</th><th scope="col">State</th>{#if isStory}<th scope="col">Data</th>{/if}</tr></thead>
      <tbody>
        {#each txn.parts as part (part.site)}
          {const phase = $derived(phaseOf(txn, part, focus.at!))}
          {const look = $derived(phase && kLooks[phase])}
          {const down = $derived(downNode(part.site))}
          <tr>
            <th scope="row">{part.site}</th>
            <td>{part.vote ? votes[part.vote] : part.site === txn.coordinator ? '\u2013' : 'not yet'}</td>
            {#if down}<td colspan={isStory ? 2 : 1}><span class="down">down</span>{logText(down) ? `; ${logText(down)}` : ''}</td>
            {:else}
              <td style:color={look && look.tone !== 't0' ? `var(--${look.tone})` : undefined}
                >{look?.bar ? look.texts.at(-1) : phase === 'asks' ? 'collecting votes' : phase ? 'executing' : 'no record'}</td
              >
              {#if isStory}<td>{dataOf(part.site)}</td>{/if}
            {/if}
          </tr>
        {/each}
      </tbody>
    </table>
    {#if around.length}
      <h2 class="waits">Lock waits</h2>
      <ul>
        {#each around.slice(0, kWaits) as {txn: who, holder, keys, start} (`${who}/${holder}`)}
          <li><b>{nameOf(who)}</b> has waited {span(focus.time - start)} for <b>{nameOf(holder)}</b>: {list(keys)}</li>
        {/each}
        {#if around.length > kWaits}<li>and {around.length - kWaits} more</li>{/if}
      </ul>
    {/if}
  </section>
{:else}
  <Holdings {explorer} title="Committed data" of={siteHoldings} />
{/if}

<style>
  section { margin-top: 8px; }
  h3 { font-size: 17px; line-height: 24px; font-weight: 600; letter-spacing: -0.01em; margin-top: 0; }
  .bad { color: var(--fault); display: flex; gap: 7px; align-items: center; }
  p { font-size: 13.5px; line-height: 19px; color: var(--ink-2); margin-top: 3px; text-wrap: pretty; min-height: 38px; }
  table { border-collapse: collapse; width: 100%; margin-top: 8px; font-size: 13.5px; }
  th, td { text-align: left; font-weight: 400; height: 27px; border-bottom: 1px solid var(--line); padding: 0 12px 0 0; }
  thead th { font-size: 12px; color: var(--ink-2); }
  tbody th { font-weight: 620; }
  .waits { margin-top: 10px; }
  ul { list-style: none; padding: 0; }
  li { font-size: 13px; line-height: 20px; color: var(--ink-2); }
  b { color: var(--ink); font-weight: 600; }
  header { display: flex; align-items: center; justify-content: space-between; gap: 12px; min-height: 32px; }
  header div { display: flex; overflow-x: auto; }
  header .tool { font-size: 13px; padding: 0 8px; }
  .down { color: var(--fault); }
</style>
