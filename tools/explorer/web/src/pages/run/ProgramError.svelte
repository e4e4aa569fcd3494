<!-- Why the user's program could not be built or run. A compiler's messages keep their lines and columns. -->
<script lang="ts">
  import type {Failed} from '../../core/protocol';

  const {failed}: {failed: Failed} = $props();
  const {place, error, allowed, suggestion} = $derived(failed);
</script>

<pre role="alert">{[place, error.trimEnd(), allowed, suggestion].filter(Boolean).join('\n')}</pre>

<style>
  pre {
    margin: 8px 0; padding: 8px 10px; border: 1px solid var(--fault); border-radius: 8px; background: var(--surface);
    font: 12px/17px var(--mono); white-space: pre-wrap; overflow-wrap: anywhere;
  }
</style>
