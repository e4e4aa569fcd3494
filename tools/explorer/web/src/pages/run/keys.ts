// The keys of the run page.
import type {Entry, InFlight} from '../../core/play_protocol';
import type {Explorer} from '../../model/explorer.svelte';
import {healChoices, isolateChoices, processChoices} from '../../model/faults';
import type {Command} from '../../ui/keys.svelte';

// Those that lessons have too.
export function clockKeys({player, editor}: Explorer): Command[] {
  return [
    {keys: [' ', 'k'], says: 'run or pause the clock', run: () => player.toggle()},
    {keys: [',', 'ArrowLeft'], says: 'step back', run: () => void player.back()},
    {keys: ['.', 'ArrowRight'], says: 'step forward', run: () => void player.forward()},
    {keys: ['j'], says: 'previous event', run: () => void player.previousEvent()},
    {keys: ['l'], says: 'next event', run: () => void player.nextEvent()},
    {keys: ['s'], says: 'skip one second', run: () => void player.skip(1e9)},
    {keys: ['Ctrl+Z'], says: 'undo', run: () => void editor.undo()},
    {keys: ['Ctrl+Shift+Z'], says: 'redo', run: () => void editor.redo()},
  ];
}

export function runKeys(explorer: Explorer, help: () => void): Command[] {
  const {focus, player, editor} = explorer;
  const step = (to: number | undefined) => void (to !== undefined && to >= 0 && player.toStep(to));
  const jump = (time: number) => void player.stop().then(() => (time ? focus.toTime(time) : focus.toStep(0)));
  const node = () => focus.at!.nodes.find(n => n.node === explorer.subject)!;
  const act = (entry?: Entry) => void (entry && editor.act(entry));
  const onMessage = (what: keyof InFlight['entries']) => async () => {
    const {run, message, target} = focus, situation = await run!.source.look?.(Math.floor(target.time));
    act(situation?.messages.find(({event}) => event === message)?.entries[what]);
  };
  return [
    ...clockKeys(explorer),
    {keys: ['<'], says: 'previous step of the same node', run: () => step(explorer.alongNode(-1))},
    {keys: ['>'], says: 'next step of the same node', run: () => step(explorer.alongNode(1))},
    {keys: ['Home'], says: 'go to the start', run: () => jump(editor.earliest)},
    {keys: ['End'], says: 'go to the end', run: () => jump(Infinity)},
    {keys: ['['], says: 'go to the cause of this step', run: () => step(focus.run!.causeOf(focus.step))},
    {keys: [']'], says: 'go to the effect of this step', run: () => step(explorer.effectOf(focus.step))},
    {keys: ['v'], says: 'go to the violation', run: () => step(focus.run!.opened.violations[0]?.step)},
    {keys: ['c'], says: 'highlight this step\u2019s message exchange', run: () => void (explorer.traced = !explorer.traced)},
    {keys: ['h'], says: 'hide future events', run: () => void (explorer.hidesFuture = !explorer.hidesFuture)},
    {keys: ['t'], says: 'show time to scale, or stop that', run: () => explorer.toggleHonest()},
    {keys: ['+', '='], says: 'zoom in', run: () => explorer.zoomBy(1.6)},
    {keys: ['-'], says: 'zoom out', run: () => explorer.zoomBy(1 / 1.6)},
    {keys: ['0'], says: 'reset the zoom', run: () => explorer.zoomBy()},
    {keys: [...'123456789'], label: '1 to 9', says: 'select that server', run: key => focus.choose({node: explorer.shown[Number(key) - 1]})},
    {keys: ['n'], says: 'select the next server', run: () => void explorer.chooseNext('node')},
    {keys: ['m'], says: 'select the next message in flight', run: () => void explorer.chooseNext('message')},
    {keys: ['r'], says: 'crash or restart the server', run: () => act(processChoices(node())[0].entry)},
    {keys: ['p'], says: 'isolate the server, or heal the network', run: () => {
      const {cuts} = focus.at!;
      act([...healChoices(cuts), ...isolateChoices(explorer.subject, explorer.servers, cuts)][0]?.entry);
    }},
    {keys: ['f'], says: 'fire the server\u2019s timer now', run: () => {
      const timers = explorer.options.controls.find(one => one.node === explorer.subject)?.timers;
      act(timers?.find(({timer}) => timer === explorer.timerOf(node())?.timer)?.entry);
    }},
    {keys: ['d'], says: 'drop the selected message', run: onMessage('drop')},
    {keys: ['u'], says: 'duplicate the selected message', run: onMessage('duplicate')},
    {keys: ['Escape'], says: 'clear the selection', run: () => {
      focus.choose();
      explorer.traced = false;
    }},
    {keys: ['?'], says: 'show these shortcuts', run: help},
  ];
}
