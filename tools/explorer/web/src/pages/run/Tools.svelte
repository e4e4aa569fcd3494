<!-- What can be taken away from here: the command that makes this run again, and a link to this place. -->
<script lang="ts">
  import {writePlace} from '../../model/address';
  import {command} from '../../model/changes';
  import type {Explorer} from '../../model/explorer.svelte';
  import type {Library} from '../../model/library';

  const {explorer, library}: {explorer: Explorer; library: Library} = $props();
  let copied = $state('');

  async function copy(what: string, text: string) {
    await navigator.clipboard.writeText(text);
    copied = what;
    setTimeout(() => (copied = ''), 1600);
  }
  const line = () => {
    const {file, changes} = explorer.experiment.plan!, {name, seed, nodes} = explorer.focus.run!.opened;
    const program = nodes.some(node => node.protocol === 'maelstrom') ? ' --bin PROGRAM' : '';
    return command(file ? library.path(file) : `${name}.json`, seed, changes) + program;
  };
</script>

<button class="tool" onclick={() => copy('link', new URL(writePlace(explorer.place), location.href).href)}>{copied === 'link' ? 'Copied' : 'Copy link'}</button>
<button class="tool" onclick={() => copy('command', line())}>{copied === 'command' ? 'Copied' : 'Copy command'}</button>
<span class="sr" role="status">{copied && `Copied the ${copied} to the clipboard`}</span>

<style>
  button { min-width: 84px; padding: 0 8px; }
</style>
