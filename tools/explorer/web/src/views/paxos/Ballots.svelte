<!-- A row for each ballot, a column for each acceptor: hollow has promised, full has accepted, a cross has
     refused. A value is chosen once a quorum of one row is full. -->
<script lang="ts">
  import {cellText} from '../../draw/shapes';
  import type {Explorer} from '../../model/explorer.svelte';
  import {keyName} from '../../model/key_names';
  import Mark from '../../ui/Mark.svelte';
  import {toneVar} from '../../ui/theme.svelte';
  import {factsUntil} from '../picture/facts';
  import {type Answer, type Ballot, ballotsOf, chosenIn, latestKey, nameOf, toneOf} from './ballots';

  const {explorer}: {explorer: Explorer} = $props();
  const {focus, player} = explorer;
  const kRow = 36, kMostRows = 30; // the core states the last 32 choices of a register

  let height = $state(0);
  const all = $derived(ballotsOf(factsUntil(focus.run!, focus.step)));
  const key = $derived(latestKey(all));
  const known = $derived(all.filter(ballot => ballot.key === key));
  const room = $derived(Math.max(5, Math.min(kMostRows, Math.floor((height - 74) / kRow))));
  const shown = $derived(known.slice(-room));

  function look(answer: Answer | undefined): {shape: 'yes' | 'hollow dot' | 'no' | 'cell'; text?: string; says: string} | null {
    // In a fast ballot each may take another value.
    if (answer?.accepted && answer.fast) return {shape: 'cell', text: cellText(answer.value ?? ''), says: `accepted ${answer.value} from a client`};
    if (answer?.accepted) return {shape: 'yes', says: `accepted ${answer.value}`};
    if (answer?.refused) return {shape: 'no', says: 'rejected this ballot for a higher one'};
    return answer?.promised ? {shape: 'hollow dot', says: 'promised'} : null;
  }
  function standing(ballot: Ballot): string {
    const {round, proposer, proposed, value: what = 'a new state', bound, collided} = ballot, chosen = chosenIn(ballot, focus.at!);
    if (chosen !== undefined) {
      const isLearned = known.some(other => other.learned && (other === ballot || (key === undefined && chosenIn(other, focus.at!) === chosen)));
      return `${chosen} is chosen${isLearned ? '' : ', not yet learned'}`;
    }
    if (collided) return 'collision';
    if (!proposed) return known.some(other => other.proposer === proposer && other.round > round) ? 'abandoned' : 'awaiting promises';
    return bound ? `adopts ${what} from ${bound}` : `proposes ${what}`;
  }
</script>

<div class="ballots" bind:clientHeight={height}>
  <table style:--columns={explorer.shown.length}>
    <caption class="sr">Ballots and each acceptor’s response</caption>
    <thead>
      <tr>
        <th scope="col">{key === undefined ? 'Ballots' : `Ballots for ${keyName(key)}`}</th>
        {#each explorer.shown as name (name)}<th scope="col" class="who">{name}</th>{/each}
        <th scope="col" class="said">Outcome</th>
      </tr>
    </thead>
    <tbody>
      {#each shown as ballot (`${ballot.key}/${nameOf(ballot)}`)}
        {const tone = $derived(toneVar(toneOf(ballot.proposer)))}
        <tr class={{chosen: chosenIn(ballot, focus.at!) !== undefined}} style:--c={tone}>
          <th scope="row"><button onclick={() => player.toStep(focus.run!.stepAt(ballot.begun))}>{nameOf(ballot)}</button></th>
          {#each explorer.shown as name (name)}
            {const cell = $derived(look(ballot.answers.get(name)))}
            <td title={cell && `${name} has ${cell.says}`}>
              {#if cell}
                <svg width="26" height="26" viewBox="-13 -13 26 26" role="img" aria-label={cell.says}>
                  <Mark shape={cell.shape} text={cell.text} {tone} scale={cell.shape === 'hollow dot' ? 1.5 : 1} />
                </svg>
              {/if}
            </td>
          {/each}
          <td class="said">{standing(ballot)}</td>
        </tr>
      {:else}
        <tr><td class="said" colspan={explorer.shown.length + 2}>No ballots yet.</td></tr>
      {/each}
    </tbody>
  </table>
  <p>
    <span><svg width="16" height="16" viewBox="-13 -13 26 26"><Mark shape="hollow dot" tone="var(--ink-2)" scale={1.5} /></svg>promised</span>
    <span><svg width="16" height="16" viewBox="-13 -13 26 26"><Mark shape="yes" tone="var(--ink-2)" /></svg>accepted</span>
    <span><svg width="16" height="16" viewBox="-13 -13 26 26"><Mark shape="no" tone="var(--ink-2)" /></svg>rejected</span>
    <span>colour: proposer</span>
  </p>
</div>

<style>
  .ballots { margin-top: 22px; height: calc(100% - 22px); min-height: 250px; }
  table { border-collapse: collapse; width: 100%; }
  th { text-align: left; font-weight: 600; }
  thead th { font-size: 12px; color: var(--ink-2); height: 24px; white-space: nowrap; }
  .who, td:not(.said) { text-align: center; width: 44px; }
  tbody tr { height: 36px; border-top: 1px solid var(--line); }
  tbody th { width: 76px; }
  button { font-weight: 620; color: var(--c); min-height: 32px; }
  button:hover { text-decoration: underline; }
  td { padding: 0; }
  td svg { display: block; margin: auto; }
  .said { font-size: 13px; color: var(--ink-2); padding-left: 12px; }
  .chosen { background: color-mix(in srgb, var(--c) 12%, var(--bg)); }
  .chosen button { color: color-mix(in srgb, var(--c) 70%, var(--ink)); }
  .chosen .said { color: var(--ink); font-weight: 600; }
  p { display: flex; flex-wrap: wrap; gap: 4px 16px; font-size: 12px; line-height: 16px; color: var(--ink-2); margin-top: 10px; }
  span { display: inline-flex; gap: 6px; align-items: center; white-space: nowrap; }
  @media (max-width: 719px) {
    .ballots { height: auto; }
    tbody th { width: 54px; }
    .who, td:not(.said) { width: 34px; }
    .said { font-size: 12px; }
  }
</style>
