<!-- What can be taken away from here: the command that makes this run again, and a link to this place. -->
<script lang="ts">
  import {linkNote, writePlace} from '../../model/address';
  import {command, pipedCommand} from '../../model/changes';
  import type {Explorer} from '../../model/explorer.svelte';
  import type {Library} from '../../model/library';
  import {selectsOldFile} from '../../model/links';
  import Copy from '../../ui/Copy.svelte';

  const {explorer, library}: {explorer: Explorer; library: Library} = $props();
  const {file, packed, scenario, changes} = $derived(explorer.experiment.plan!);
  const {seed, seed_token: token, resolved, nodes} = $derived(explorer.focus.run!.opened);
  const kOptions: Record<string, string> = {maelstrom: ' --bin PROGRAM', cluster: ' --cluster FILE'};
  const program = $derived(nodes.map(node => kOptions[node.protocol]).find(Boolean) ?? '');
  const varied = $derived(changes.length ? resolved : undefined); // `run` refuses a token with other settings
  const inFile = $derived(file && !packed && !varied && !selectsOldFile(explorer.experiment.plan!, library) ? library.path(file) : undefined);

  const line = () =>
    (varied ? pipedCommand(varied, seed, [])
      : inFile ? command(inFile, token ?? seed, changes) : pipedCommand(scenario, token ?? seed, changes)) + program;
  const note = $derived([
    inFile ? '' : 'The command includes the scenario’s text.', program && `Replace ${program.split(' ').at(-1)} with its path.`,
  ].join(' ').trim());
</script>

<Copy
  what="link"
  text={() => new URL(writePlace(explorer.place), location.href).href}
  note={linkNote()}
/>
<Copy what="command" text={line} {note} />
