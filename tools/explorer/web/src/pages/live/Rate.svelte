<!-- Operations answered each second, over the last half minute: where nobody answers there is a gap. -->
<script lang="ts">
  import type {LiveRun} from '../../model/live.svelte';

  const {live}: {live: LiveRun | null} = $props();
  const kSeconds = 30, kEach = 0.5e9, kWide = 280, kHigh = 52; // ns; pixels

  const rates = $derived.by(() => {
    const answered = live?.answered ?? [], now = live?.time ?? 0, out: number[] = [];
    const until = (time: number) => answered.findLast(a => a.time <= time)?.operations ?? 0;
    for (let t = Math.max(0, now - kSeconds * 1e9); t + kEach <= now; t += kEach) out.push(((until(t + kEach) - until(t)) * 1e9) / kEach);
    return out;
  });
  const most = $derived(Math.max(1, ...rates)), last = $derived(rates.slice(-2));
  const rate = $derived(last.length ? Math.round(last.reduce((a, b) => a + b, 0) / last.length) : 0);
  const bars = $derived(rates.map((r, i) => {
    const x = (i * kWide) / (kSeconds * 2), high = (r / most) * kHigh;
    return `M${x.toFixed(1)} ${kHigh}v${(-high).toFixed(1)}h${(kWide / (kSeconds * 2) - 1).toFixed(1)}V${kHigh}z`;
  }).join(''));
</script>

<p><b>{rate.toLocaleString('en')}</b> operations per second</p>
<svg viewBox="0 0 {kWide} {kHigh}" role="img" aria-label="Operations per second over the last 30 seconds, peak {Math.round(most)}">
  <path d={bars} fill="var(--ink-2)" />
  <path d="M0 {kHigh - 0.5}H{kWide}" stroke="var(--line-2)" />
</svg>

<style>
  p { color: var(--ink-2); }
  b { font-size: 25px; line-height: 32px; font-weight: 580; letter-spacing: -0.016em; color: var(--ink); }
  svg { display: block; width: 100%; margin-top: 6px; }
</style>
