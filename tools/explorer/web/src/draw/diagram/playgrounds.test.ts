// What the message diagram shows of real runs, at the size of its frame in a window of 1280x720.
import {expect, it} from 'vitest';
import {coreInNode, textOf} from '../../core/in_node';
import {Explorer} from '../../model/explorer.svelte';
import {entryOf} from '../../model/play/requests';
import {kSystems} from '../../model/play/systems';
import {familyOf} from '../../views';
import {MessageDiagram} from './message_diagram.svelte';

async function secondInto(system: string): Promise<Explorer> {
  const explorer = new Explorer(await coreInNode(), familyOf);
  await explorer.open({scenario: textOf(`playgrounds/${system}`), changes: []});
  await explorer.player.skip(1e9);
  return explorer;
}

// Returns the texts of the shapes of one kind that are in sight.
function shown(explorer: Explorer, kind: 'name' | 'mark' | 'row' | 'fold'): string[] {
  const diagram = Object.assign(new MessageDiagram(explorer, (text, size) => text.length * size * 0.6), {width: 590, height: 400});
  return diagram.layout.shapes.filter(({attributes}) => attributes.class === kind).map(({text}) => text!);
}

it.each(kSystems.map(({system}) => system))('%s shows a request, its first message and a crash one second later', async system => {
  const explorer = await secondInto(system), [action] = explorer.experiment.offer.actions, before = explorer.focus.run!.opened.events;
  expect(await explorer.editor.act(entryOf(action, action.arguments.map(({example}) => example)))).toBe(true);
  await explorer.player.skip(1e9);
  const {source, opened} = explorer.focus.run!, [first] = await source.events(before, opened.events - 1, ['send']);
  expect(shown(explorer, 'mark').filter(text => text.startsWith(action.name))).not.toEqual([]);
  expect(shown(explorer, 'name')).toContain(first.type);
  expect(shown(explorer, 'row')).toContain(first.node);
  if (system === 'pbft') expect(shown(explorer, 'name')).toEqual(expect.arrayContaining(['PrePrepare', 'Prepare', 'Commit', 'Reply']));

  await explorer.editor.act({crash: 'n2'});
  await explorer.player.skip(1e9);
  expect(shown(explorer, 'mark')).toContain('crashes');
});

it('shows the crash of Raft’s leader and the election one second later', async () => {
  const explorer = await secondInto('raft');
  await explorer.editor.act({crash: explorer.focus.at!.truth.find(({leads}) => leads)!.node!});
  await explorer.player.skip(1e9);
  expect(shown(explorer, 'mark')).toEqual(expect.arrayContaining(['crashes', 'elected']));
  expect(shown(explorer, 'name')).toEqual(expect.arrayContaining(['RequestVote', 'RequestVoteReply', 'AppendEntries']));
  expect(shown(explorer, 'fold')).not.toEqual([]);
  explorer.diagram.unfolded = true;
  expect(shown(explorer, 'fold')).toEqual([]);
});
