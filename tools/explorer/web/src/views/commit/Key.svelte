<!-- What the shapes of the strips mean. -->
<script lang="ts">
  const signs: [string, string][] = [
    ['uncertain', 'voted yes, uncertain'], ['blocked', 'blocked'], ['prepared', 'pre-committed'],
    ['committed', 'committed'], ['aborted', 'aborted'], ['disk', 'forced write'], ['lock', 'holds locks'],
  ];
</script>

<p>
  {#each signs as [look, says] (look)}<span><i class={look}></i>{says}</span>{/each}
</p>

<style>
  p { display: flex; flex-wrap: wrap; gap: 4px 16px; font-size: 14px; line-height: 18px; color: var(--ink-2); margin-top: 6px; }
  span { display: inline-flex; align-items: center; gap: 6px; white-space: nowrap; }
  i { width: 20px; height: 11px; border-radius: 3px; border: 1.5px solid transparent; }
  .uncertain { border: 1.5px dashed var(--ink-2); }
  .blocked { border: 1.5px dashed var(--ink-2); background: repeating-linear-gradient(-45deg, var(--line-2) 0 1.5px, transparent 1.5px 5px); }
  .prepared { border-color: var(--t1); background: color-mix(in srgb, var(--t1) 16%, var(--bg)); }
  .committed { background: var(--t1); }
  .aborted { background: var(--t3); }
  .disk { width: 7px; height: 7px; border: 0; border-radius: 1.5px; background: var(--ink); }
  .lock { height: 0; border: 0; border-top: 1.5px solid var(--ink-2); border-radius: 0; }
</style>
