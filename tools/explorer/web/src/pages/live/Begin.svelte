<!-- What will be started, and what it can show; or how, where this page cannot start anything. -->
<script lang="ts">
  import type {Explorer} from '../../model/explorer.svelte';
  import {LiveRun} from '../../model/live.svelte';
  import type {Library} from '../../model/library';

  const {explorer, library}: {explorer: Explorer; library: Library} = $props();
  const opened = $derived(explorer.focus.run!.opened), failed = $derived(explorer.live?.failed);
  const many = (role: string) => opened.nodes.filter(n => n.role === role).length;
  const cast = $derived([[many('server'), 'server'], [many('client'), 'client']] as const);
  const who = $derived(cast.filter(([n]) => n).map(([n, what]) => `${n} ${what}${n > 1 ? 's' : ''}`).join(' and '));
</script>

<div class="begin">
  <p class="say">{who}, each in a separate process</p>
  <p>
    Live mode runs the same protocol code with real sockets, files and clocks. You can kill any server, and the same
    properties are checked.
  </p>
  {#if library.serves}
    <button class="act strong" disabled={explorer.live?.running} onclick={() => void new LiveRun(explorer).run()}>
      {explorer.live?.running ? 'Starting…' : 'Start'}
    </button>
  {:else}
    <p>To use live mode, run <code>ordain serve</code> on your machine and open the address that it prints.</p>
  {/if}
  {#if failed}<p class="bad" role="alert">{[failed.place, failed.error, failed.suggestion].filter(Boolean).join(': ')}</p>{/if}
  <p class="small">
    Live mode is for experiments, not production. Killing a process does not test fsync, because unsynced writes
    survive in the operating system's page cache. The simulator's disks do lose them.
  </p>
</div>

<style>
  .begin { display: grid; gap: 6px; justify-items: start; font-size: 15px; line-height: 22px; color: var(--ink-2); }
  .say { font-size: 25px; line-height: 32px; font-weight: 580; letter-spacing: -0.016em; color: var(--ink); text-wrap: balance; }
  .small { font-size: 14px; line-height: 19px; }
  .bad { color: var(--fault); }
  .act { height: 40px; padding: 0 18px; font-size: 15px; }
  code { font: 13px var(--mono); color: var(--ink); white-space: nowrap; }
  @media (max-width: 1120px) { .say { font-size: 20px; line-height: 26px; } }
</style>
