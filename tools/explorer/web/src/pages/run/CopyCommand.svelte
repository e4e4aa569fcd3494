<!-- Copies the command that makes this run again. -->
<script lang="ts">
  import {command, pipedCommand} from '../../model/changes';
  import type {Explorer} from '../../model/explorer.svelte';
  import type {Library} from '../../model/library';
  import Copy from '../../ui/Copy.svelte';

  const {explorer, library}: {explorer: Explorer; library: Library} = $props();
  const {file, packed, scenario, changes} = $derived(explorer.experiment.exact);
  const {seed, seed_token: token, resolved, nodes} = $derived(explorer.experiment.opened);
  const kOptions: Record<string, string> = {maelstrom: ' --bin PROGRAM', cluster: ' --cluster FILE'};
  const program = $derived(nodes.map(node => kOptions[node.protocol]).find(Boolean) ?? '');
  const known = $derived(program && library.program?.options);
  const varied = $derived(changes.length ? resolved : undefined); // `run` refuses a token with other settings
  const inFile = $derived(file && !packed && !varied ? library.path(file) : undefined);

  const line = () =>
    (varied ? pipedCommand(varied, seed, changes.filter(({setting}) => setting.startsWith('/continuation/until')))
      : inFile ? command(inFile, token ?? seed, changes) : pipedCommand(scenario, token ?? seed, changes)) + (known || program);
  const note = $derived([
    inFile ? '' : 'The command includes the scenario’s text.', program && !known ? `Replace ${program.split(' ').at(-1)} with its path.` : '',
  ].join(' ').trim());
</script>

<Copy what="command" look="act" text={line} {note} />
