<!-- The theme and the licences, which every page offers. -->
<script lang="ts">
  import Icon from './Icon.svelte';
  import Licences from './Licences.svelte';
  import {theme} from './theme.svelte';

  let licences = $state(false);
  const other = $derived(theme.dark ? 'Light theme' : 'Dark theme');
</script>

<button class="tool" aria-label={other} title={other} onclick={() => theme.toggle()}><Icon name="theme" /></button>
<button class="tool" aria-label="Licences" title="Licences" onclick={() => (licences = true)}><Icon name="copyright" /></button>
{#if licences}<Licences close={() => (licences = false)} />{/if}
