// All requests and faults of a playground are reached through the servers and clients in the picture.
import {afterAll, afterEach, beforeAll, expect, it} from 'vitest';
import {barriers, Reader, settled} from './browser';

let reader: Reader;
beforeAll(async () => void (reader = await Reader.start()));
afterAll(() => reader.close());
afterEach(() => expect(reader.complaints.splice(0)).toEqual([]));

it('sends concurrent requests, cancels one, adds the spare and partitions the network, by keyboard', async () => {
  const page = await reader.open('#/play?system=raft', {viewport: {width: 1280, height: 720}});
  const button = (name: string | RegExp) => page.getByRole('button', {name, exact: true});
  const nodes = () => button(/^[nc]\d, /).evaluateAll(all => all.map(one => one.ariaLabel!.slice(0, 2)).sort().join(' '));
  async function press(...names: (string | RegExp)[]) {
    for (const name of names) await button(name).press('Enter');
    await page.getByRole('dialog').waitFor({state: 'detached'});
    await settled(page);
  }
  await button(/^c1, /).waitFor();
  expect(await nodes()).toBe('c1 n1 n2 n3 n4 n5');
  await press(/^c1, /, 'Send');
  await press(/^c1, put x = 1/, 'Get…', 'Send');
  await press(/^c2, get x/, 'Cancel get x');
  await button('c2, idle').waitFor();
  await page.keyboard.press('s');
  await page.getByRole('list', {name: 'Clients'}).getByText('ok', {exact: true}).waitFor();
  await press(/^c1, /, 'Join…', 'Send');
  await button(/^c4, join n6/).waitFor();
  expect(await nodes()).toBe('c1 c2 c4 n1 n2 n3 n4 n5 n6');
  await press(/^n2, /, 'Partition…', 'Partition');
  await button(/^n2, .*isolated/).waitFor();
  await press('Heal the network');
  await button(/^n2, .*isolated/).waitFor({state: 'detached'});
  await button(/^c1, /).click();
  expect(await barriers(page)).toEqual([]);
});
