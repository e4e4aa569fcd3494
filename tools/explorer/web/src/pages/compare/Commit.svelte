<!-- 2PC above 3PC on one time axis, under the fault that the reader chooses. -->
<script lang="ts">
  import {onDestroy} from 'svelte';
  import {seconds} from '../../model/changes';
  import Icon from '../../ui/Icon.svelte';
  import Key from '../../views/commit/Key.svelte';
  import {kEnd, kFaults, kMoments, kSites, type Trial} from './commit';
  import CommitRun from './CommitRun.svelte';
  import {type ComparisonProps, oneOf} from './comparisons';

  const {state: parameters, set}: ComparisonProps = $props();
  const kPlaying = 9000; // ms for the whole run
  const keysOf = <T extends object>(table: T) => Object.keys(table) as (keyof T & string)[];

  const site = $derived(oneOf(parameters, 'site', keysOf(kSites))), fault = $derived(oneOf(parameters, 'fault', keysOf(kFaults)));
  const moment = $derived(oneOf(parameters, 'moment', keysOf(kMoments))), quorum = $derived(parameters.has('quorum'));
  const trial: Trial = $derived({site, fault, moment, quorum});
  const asked = $derived(Number(parameters.get('ms') ?? NaN) * 1e6);
  const time = $derived(asked >= 0 ? Math.min(asked, kEnd) : kEnd);
  const go = (ns: number) => set({ms: ns >= kEnd ? undefined : `${Math.round(ns / 1e6)}`});

  let frame = $state(0);
  function stop() {
    cancelAnimationFrame(frame);
    frame = 0;
  }
  function play() {
    const from = time < kEnd ? time : 0, began = performance.now();
    const next = () => {
      const now = from + ((performance.now() - began) / kPlaying) * kEnd;
      go(now);
      frame = now < kEnd ? requestAnimationFrame(next) : 0;
    };
    next();
  }
  onDestroy(stop);
</script>

<h1>Two-phase and three-phase commit under the same fault</h1>
<p class="lead">An agent coordinates the booking of a flight, a hotel and a car: all three, or none. The fault lasts 0.9 s.</p>
<div class="controls">
  <div role="group" aria-label="Fault">
    <select aria-label="Site" value={site} onchange={e => set({site: e.currentTarget.value})}>
      {#each keysOf(kSites) as name (name)}<option value={name}>The {name}</option>{/each}
    </select>
    <select aria-label="Kind of fault" value={fault} onchange={e => set({fault: e.currentTarget.value})}>
      {#each keysOf(kFaults) as name (name)}<option value={name}>{kFaults[name]}</option>{/each}
    </select>
    <select aria-label="Moment" value={moment} disabled={fault === 'none'} onchange={e => set({moment: e.currentTarget.value})}>
      {#each keysOf(kMoments) as name (name)}<option value={name}>{kMoments[name].says}</option>{/each}
    </select>
  </div>
  <label><input type="checkbox" checked={quorum} onchange={() => set({quorum: quorum ? undefined : '1'})} />3PC needs a quorum</label>
</div>
<CommitRun title="Two-phase commit" protocol="two_phase_commit" {trial} {time} />
<CommitRun title="Three-phase commit" protocol="three_phase_commit" {trial} {time} />
<div class="time">
  <button class="act strong" aria-label={frame ? 'Pause' : 'Play'} onclick={frame ? stop : play}><Icon name={frame ? 'pause' : 'play'} /></button>
  <b>{seconds(time)}</b>
  <input type="range" aria-label="Time" aria-valuetext={seconds(time)} min="0" max={kEnd} step="10000000" value={time}
    onpointerdown={stop} oninput={e => go(e.currentTarget.valueAsNumber)} />
</div>
<Key />

<style>
  .time { display: flex; align-items: center; gap: 12px; padding: 6px 0; border-top: 1px solid var(--line); position: sticky; bottom: 0; background: var(--bg); }
  .time button { display: grid; place-items: center; }
  .time input { flex: 1; min-width: 0; height: 28px; }
</style>
