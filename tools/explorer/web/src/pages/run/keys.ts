// The keys of the run page.
import * as make from '../../model/changes';
import type {Explorer} from '../../model/explorer.svelte';
import type {Command} from '../../ui/keys.svelte';

export function runKeys(explorer: Explorer, help: () => void): Command[] {
  const {focus, player, zoom} = explorer;
  const step = (to: number | undefined) => void (to !== undefined && to >= 0 && player.toStep(to));
  const node = () => focus.at!.nodes.find(n => n.node === explorer.subject)!;
  const change = (what: make.Change) => void explorer.change(what);
  const overMessage = (does: (choice: string) => make.Change) => () => {
    const choice = focus.message === null ? undefined : explorer.details.get(focus.message)?.override;
    if (choice) change(does(choice));
  };
  return [
    {keys: [' ', 'k'], says: 'play or pause', run: () => player.toggle()},
    {keys: [',', 'ArrowLeft'], says: 'step back', run: () => void player.back()},
    {keys: ['.', 'ArrowRight'], says: 'step forward', run: () => step(focus.step + 1)},
    {keys: ['<'], says: 'previous step of the same node', run: () => step(explorer.alongNode(-1))},
    {keys: ['>'], says: 'next step of the same node', run: () => step(explorer.alongNode(1))},
    {keys: ['j'], says: 'previous key event', run: () => player.toMoment(-1)},
    {keys: ['l'], says: 'next key event', run: () => player.toMoment(1)},
    {keys: ['Home'], run: () => step(0)},
    {keys: ['End'], run: () => step(focus.run!.lastStep)},
    {keys: ['['], says: 'go to the cause of this step', run: () => step(focus.run!.causeOf(focus.step))},
    {keys: [']'], says: 'go to the effect of this step', run: () => step(explorer.effectOf(focus.step))},
    {keys: ['v'], says: 'go to the violation', run: () => step(focus.run!.opened.violations[0]?.step)},
    {keys: ['c'], says: 'highlight this step\u2019s message exchange', run: () => void (explorer.traced = !explorer.traced)},
    {keys: ['h'], says: 'hide future events', run: () => void (explorer.hidden = !explorer.hidden)},
    {keys: ['t'], says: 'compress idle time, or show it to scale', run: () => explorer.toggleHonest()},
    {keys: ['+', '='], says: 'zoom in', run: () => zoom.by(1.6)},
    {keys: ['-'], says: 'zoom out', run: () => zoom.by(1 / 1.6)},
    {keys: ['0'], says: 'fit the whole run', run: () => zoom.fit()},
    {keys: ['n'], says: 'select the next server', run: () => void explorer.chooseNext('node')},
    {keys: ['m'], says: 'select the next message in flight', run: () => void explorer.chooseNext('message')},
    {keys: ['r'], says: 'crash or restart the server', run: () => {
      const {node: name, up} = node();
      change(up ? make.crash(name, focus.time) : make.restart(name, focus.time));
    }},
    {keys: ['p'], says: 'isolate the server, or heal the network', run: () => {
      const {node: name} = node(), rest = explorer.shown.filter(n => n !== name);
      change(focus.at!.reach.sides.length ? make.heal(focus.time) : make.cut([name], rest, focus.time));
    }},
    {keys: ['f'], says: 'fire the server\u2019s timer now', run: () => {
      const timer = explorer.timerOf(node());
      if (timer?.override) change(make.fire(timer.override, timer.set_ns, focus.time));
    }},
    {keys: ['d'], says: 'drop the selected message', run: overMessage(make.lose)},
    {keys: ['u'], says: 'duplicate the selected message', run: overMessage(make.double)},
    {keys: ['Ctrl+Z'], says: 'undo your last change', run: () => {
      const last = explorer.experiment.plan!.changes.findLast(c => !c.needed);
      if (last) void explorer.undo(last);
    }},
    {keys: ['Escape'], says: 'clear the selection', run: () => {
      focus.choose();
      explorer.traced = false;
    }},
    {keys: ['?'], says: 'show these shortcuts', run: help},
  ];
}
