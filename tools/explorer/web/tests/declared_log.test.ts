// A user's protocol declares a log and roles, which the page draws when it is served and when it is recorded.
import {type ChildProcess, spawn, spawnSync} from 'node:child_process';
import {existsSync, mkdtempSync, rmSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {dirname, join} from 'node:path';
import {pathToFileURL} from 'node:url';
import type {Page} from 'playwright-core';
import {afterAll, beforeAll, describe, expect, it} from 'vitest';
import {barriers, kProgram, kRoot, picture, Reader} from './browser';

const ledger = join(dirname(kProgram), 'tests/ledger'), scenarios = join(kRoot, 'tests/consumer/ledger');
const env = {...process.env, ORDAIN_PAGE: join(kRoot, 'build/page/site')};

describe.skipIf(!existsSync(ledger))('a declared log', () => {
  let reader: Reader, server: ChildProcess | undefined, folder: string;
  beforeAll(async () => {
    folder = mkdtempSync(join(tmpdir(), 'ordain-'));
    reader = await Reader.start();
  });
  afterAll(async () => {
    server?.kill();
    rmSync(folder, {recursive: true});
    await reader.close();
  });

  async function expectGrid(page: Page): Promise<void> {
    const logs = picture(page, 'Logs');
    await logs.waitFor();
    await page.keyboard.press('End');
    await logs.getByText('2 of 3 votes').waitFor();
    expect((await logs.locator('.rows .row').allInnerTexts()).map(text => text.replace(/\s+/g, ' ').trim())).toEqual([
      'n1 page 1 sealed page 2 copied 2 of 3 votes', 'n2 page 1 sealed page 2 copied', 'n3 page 1 copied',
    ]);
    await page.keyboard.press('Home');
    await logs.getByText('page 1').first().waitFor({state: 'detached'});
    const colours = await logs.locator('.name circle[stroke]').evaluateAll(circles => circles.map(circle => circle.getAttribute('stroke')));
    expect(colours).toEqual(['var(--t1)', 'var(--t2)', 'var(--t3)']);
    expect(reader.complaints).toEqual([]);
  }

  it('is drawn by the user’s `serve`', async () => {
    server = spawn(ledger, ['serve', scenarios, '--port', '0'], {stdio: ['ignore', 'pipe', 'inherit'], env});
    let url = '';
    for await (const said of server.stdout!) if ((url = /http:\S+/.exec(String(said))?.[0] ?? '')) break;
    const page = await reader.open('#/run?scenario=stalled.json', {url});
    await expectGrid(page);
    await page.keyboard.press('End');
    expect(await barriers(page)).toEqual([]);
  });

  it('is drawn in a recording', async () => {
    const file = join(folder, 'run.html');
    expect(spawnSync(ledger, ['run', join(scenarios, 'stalled.json'), '--trace', file], {env}).status).toBe(4); // it has no property
    await expectGrid(await reader.open('', {url: pathToFileURL(file).href}));
  });
});
