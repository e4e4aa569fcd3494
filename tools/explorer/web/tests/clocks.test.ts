// The message diagram and its logical clocks, by keyboard and by pointer.
import {readFileSync} from 'node:fs';
import type {Page} from 'playwright-core';
import {afterAll, afterEach, beforeAll, expect, it} from 'vitest';
import {barriers, downloaded, openDetails, Reader, showPicture} from './browser';

let reader: Reader;
beforeAll(async () => void (reader = await Reader.start()));
afterAll(() => reader.close());
afterEach(() => expect(reader.complaints.splice(0)).toEqual([]));

const diagram = (page: Page) => page.getByRole('application', {name: /^Logical time/});
const shows = (page: Page, text: string) => page.locator('.selection').getByText(text).waitFor();

it('selects events with the keyboard, and keeps the selection in the link', async () => {
  const page = await reader.open('#/run?scenario=ping/logical_time.json&step=0');
  await showPicture(page, 'Messages');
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
  await diagram(page).locator('.clock').nth(2).click({force: true}); // each server's first event is its broadcast
  await shows(page, 'n3 sends Ping');
  await diagram(page).press('ArrowRight');
  await shows(page, '2 future');
});

it('goes to a step or a message that is selected in the diagram, and exports what it shows', async () => {
  const page = await reader.open('#/run?scenario=raft/leader_crash.json');
  const messages = await showPicture(page, 'Messages');
  await page.keyboard.press('End');
  await page.waitForURL(/step=\d\d/);
  const atEnd = page.url();
  await messages.locator('.arrow.delivered').last().click({force: true});
  await page.waitForURL(/message=\d/);
  await page.keyboard.press('Escape');
  await messages.locator('circle:not([opacity])').last().click({force: true});
  await page.waitForURL(url => url.href !== atEnd && !url.href.includes('message='));
  expect(await barriers(page)).toEqual([]);
  await openDetails(page);
  const file = await downloaded(page, () => page.getByRole('button', {name: 'Export SVG'}).click());
  const svg = readFileSync(await file.path(), 'utf8');
  expect(svg).toContain('>AppendEntries<');
  expect(svg).not.toMatch(/var\(|NaN|undefined/);
  await downloaded(page, () => page.getByRole('button', {name: 'Export PNG'}).click());
});
