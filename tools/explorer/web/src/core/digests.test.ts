// The module makes the same runs as the native program ($ORDAIN_PROGRAM), to the digest: every
// scenario that ships, but those that read files of their own. Without $ORDAIN_THOROUGH, the test
// takes every fifth one of each folder.
import {execFileSync} from 'node:child_process';
import {readdirSync, readFileSync} from 'node:fs';
import {dirname} from 'node:path';
import {fileURLToPath} from 'node:url';
import {expect, test} from 'vitest';
import {CoreModule} from './core';
import type {Opened} from './protocol';

const root = fileURLToPath(new URL('../../../../..', import.meta.url));
const program = process.env.ORDAIN_PROGRAM;
const module = process.env.ORDAIN_CORE ?? `${root}/build/wasm/ordain_core.wasm`;
const stride = process.env.ORDAIN_THOROUGH ? 1 : 5;

const scenarios = (readdirSync(`${root}/scenarios`, {recursive: true}) as string[])
  .filter(file => file.endsWith('.json') && !file.endsWith('schema.json'))
  .map(file => `scenarios/${file}`)
  .filter(file => !('inputs' in JSON.parse(readFileSync(`${root}/${file}`, 'utf8'))))
  .sort()
  .filter((file, _, all) => all.filter(other => dirname(other) === dirname(file)).indexOf(file) % stride === 0);

function native(file: string, seed: string): {digest: string} {
  const options = ['run', file, '--seed', seed, '--format', 'json', '--quiet'];
  try {
    return JSON.parse(execFileSync(program!, options, {cwd: root, stdio: ['ignore', 'pipe', 'ignore']}).toString());
  } catch (failed) {
    return JSON.parse((failed as {stdout: Buffer}).stdout.toString()); // not what the scenario expects
  }
}

test.skipIf(!program)('a scenario has the same digest in the module and natively', async () => {
  const core = await CoreModule.load(await WebAssembly.compile(readFileSync(module)));
  let compared = 0;
  for (const file of scenarios) {
    const scenario = readFileSync(`${root}/${file}`, 'utf8');
    const opened = JSON.parse(core.answer(JSON.stringify({do: 'open', scenario}))) as Opened;
    expect(opened.digest, `${file}: ${JSON.stringify(opened).slice(0, 200)}`).toBe(native(file, opened.seed).digest);
    ++compared;
  }
  expect(compared).toBeGreaterThan(400 / stride);
}, 600_000);
