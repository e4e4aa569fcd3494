// A student at work: each lesson is gone through on the page, with the answers that its file has, and the
// run beside it decides as the file says.
import {readFileSync} from 'node:fs';
import {join} from 'node:path';
import type {Page} from 'playwright-core';
import {afterAll, afterEach, beforeAll, expect, it} from 'vitest';
import {barriers, kRoot, Reader} from './browser';

let reader: Reader;
beforeAll(async () => void (reader = await Reader.start()));
afterAll(() => reader.close());
afterEach(() => expect(reader.complaints.splice(0)).toEqual([]));

const file = (name: string) => readFileSync(join(kRoot, 'scenarios/lessons', name), 'utf8');
const kLessons = [...file('README.md').matchAll(/^\d+\. \[.+?\]\((\w+)\.md\)/gm)].map(([, name]) => name);
const here = (page: Page) => page.locator('section[aria-current=step]');
const press = (page: Page, name: string | RegExp) => page.getByRole('button', {name, exact: true}).click();
const told = (page: Page, text: string | RegExp) => here(page).getByRole('status').getByText(text).waitFor();

// By the titles of their parts.
function answers(name: string): Map<string, {option?: number; set?: string[]}> {
  const apart = file(name + '.md').split('\n# Answers\n')[1] ?? '';
  return new Map(apart.split(/^## /m).slice(1).map(part => {
    const block = /```json answer\n([^]*?)\n```/.exec(part)?.[1] ?? '{}';
    return [part.slice(0, part.indexOf('\n')), JSON.parse(block)];
  }));
}

it.each(kLessons)('%s: its runs and questions come out as it says', async name => {
  const page = await reader.open(`#/lesson?file=lessons/${name}.md`), right = answers(name);
  const parts = await page.locator('article section').count();
  for (let part = 1; part <= parts; ++part) {
    await page.getByText(`${part} of ${parts}`).waitFor();
    const {option, set} = right.get((await here(page).locator('h2').textContent())!.trim()) ?? {};
    if (option) {
      await here(page).getByRole('radio').nth(option - 1).check();
      await press(page, 'Run');
      await told(page, /^Correct\./);
    } else if (set && await here(page).getByRole('textbox').count()) {
      for (const [, name, value] of set.map(one => /([^/=]+)=(.*)$/.exec(one)!))
        await here(page).getByRole('textbox', {name: name.replaceAll('_', ' '), exact: true}).fill(value);
      await press(page, /^Test with/);
      await told(page, /^Correct\./);
    }
    expect(await page.getByRole('alert').count()).toBe(0);
    await page.keyboard.press('Escape');
    if (part < parts) await press(page, 'Next');
  }
});

it('grades what a student breaks, and finds', async () => {
  const page = await reader.open('#/lesson?file=lessons/message.md&part=7');
  await page.getByRole('button', {name: /^n1/}).click();
  await press(page, 'Crash');
  await press(page, 'Check');
  await told(page, /^Correct\./);

  await press(page, 'Back');
  await press(page, /^Check this step/);
  await told(page, 'It has not happened yet.');
  for (let step = 0; step < 40 && !(await here(page).getByRole('status').getByText(/^Correct\./).count()); ++step) {
    await press(page, 'Step forward');
    await press(page, /^Check this step/);
    await page.locator('button:enabled', {hasText: /^Check this step/}).waitFor(); // while it is decided, it cannot be pressed
  }
  await told(page, /^Correct\./);
});

it('says why a wrong answer is wrong, and asks again', async () => {
  const page = await reader.open('#/lesson?file=lessons/election.md&part=6');
  await page.getByRole('radio').first().check();
  await press(page, 'Run');
  await told(page, 'Incorrect.');
  await press(page, 'Try again');
  expect(await page.getByRole('radio').first().isChecked()).toBe(false);
});

it('presents one part at a time, and remembers where the reader was', async () => {
  const page = await reader.open('#/lesson?file=lessons/election.md');
  await page.keyboard.press('p');
  await page.keyboard.press('PageDown');
  await page.getByText('2 of 7').waitFor();
  expect(await page.locator('article section:visible').count()).toBe(1);
  await page.goto(page.url().replace(/#.*/, '#/'));
  await page.getByRole('link', {name: /Leader election/}).click();
  await page.getByText('2 of 7').waitFor();
});

it.each(['#/', '#/lesson?file=lessons/election.md&part=4', '#/read?file=lessons/TEACHING.md'])('keeps nobody out of %s', async hash => {
  expect(await barriers(await reader.open(hash))).toEqual([]);
});
