<!-- Copies the link to the state of a lesson or a comparison. -->
<script lang="ts">
  import Copy from '../../ui/Copy.svelte';

  const {address}: {address: () => string} = $props();
  const isLocal = location.protocol === 'file:' || ['localhost', '127.0.0.1', '[::1]'].includes(location.hostname);
  const kNote = 'This address works only on this machine. Elsewhere, add the part from # on to the address of the course.';
</script>

<Copy what="link" text={() => new URL(address(), location.href).href} note={isLocal ? kNote : undefined} />
