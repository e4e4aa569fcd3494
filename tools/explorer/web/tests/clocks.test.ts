// The message diagram with logical clocks, by keyboard and by pointer.
import type {Page} from 'playwright-core';
import {afterAll, afterEach, beforeAll, expect, it} from 'vitest';
import {barriers, Reader} from './browser';

let reader: Reader;
beforeAll(async () => void (reader = await Reader.start()));
afterAll(() => reader.close());
afterEach(() => expect(reader.complaints.splice(0)).toEqual([]));

const diagram = (page: Page) => page.getByRole('application', {name: /^Logical time/});
const shows = (page: Page, text: string) => page.locator('.selection').getByText(text).waitFor();

it('selects events with the keyboard, and keeps the selection in the link', async () => {
  const page = await reader.open('#/run?scenario=ping/logical_time.json&step=0');
  await page.getByRole('button', {name: 'Clocks', exact: true}).press('Enter');
  await shows(page, 'n1 sends Ping to n2, n3: 0 + 1 = 1');
  for (const key of ['ArrowDown', 'ArrowDown', ']', 'ArrowRight']) await diagram(page).press(key);
  await shows(page, 'n2 sends Pong to n3: 5 + 1 = 6');
  await shows(page, '9 past');
  await page.getByRole('button', {name: 'Vector'}).press('Enter');
  await page.waitForURL(/clocks=vector/);
  await page.reload();
  await shows(page, 'n2 sends Pong to n3: [3,5,1] + [0,1,0] = [3,6,1]');
  await diagram(page).press('Escape');
  await shows(page, 'n2 receives Ping from n3');
  expect(await barriers(page)).toEqual([]);
});

it('shows an event’s future in a lesson, but not the answer to its question', async () => {
  const page = await reader.open('#/lesson?file=lessons/logical_time.md&part=2');
  await shows(page, 'n2 receives Ping from n3');
  const {height} = (await diagram(page).boundingBox())!;
  await diagram(page).click({position: {x: 80, y: height * 0.87}});
  await shows(page, 'n3 sends Ping');
  await diagram(page).press('ArrowRight');
  await shows(page, '2 future');
});
