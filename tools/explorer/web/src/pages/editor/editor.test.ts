// What the editor makes of the address and of the core's places.
import {Text} from '@codemirror/state';
import {expect, it} from 'vitest';
import {coreInNode} from '../../core/in_node';
import {change, mutants, needed} from '../../model/changes';
import {stillApplying} from './overrides';
import {offsetOf} from './places';

it('marks the refused key after text that is not ASCII', async () => {
  const lines = ['{"protocol": "ping", "nodes": 3,', '"about": "größer → 😀", "nodez": 3}'], scenario = lines.join('\n');
  const {problems} = await (await coreInNode()).ask({do: 'validate', scenario});
  expect(scenario.slice(offsetOf(Text.of(lines), problems[0].place))).toBe('"nodez": 3}');
});

it('drops the seed and the changes that the text has replaced', () => {
  const loss = change('/network/loss="1%"'), place = {seed: '2', changes: [mutants(['a']), needed('/nodes=5'), loss]};
  const after = (text: string) => stillApplying(place, '{"seed": 1, "network": {}} // a comment', text);
  expect(after('{"seed": 1, "network": {"delay": "1ms"}}')).toEqual(place);
  expect(after('{"seed": 7, "mutants": ["b"]}')).toEqual({seed: undefined, changes: [loss]});
  expect(after('{"seed": ')).toEqual(place);
});
