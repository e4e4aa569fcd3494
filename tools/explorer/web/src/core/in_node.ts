// The core under node, for tests of what views make of real runs.
import {readFileSync} from 'node:fs';
import {fileURLToPath} from 'node:url';
import {loadRun, type Run} from '../model/run';
import {simulate} from '../model/source';
import {CoreModule} from './core';
import {parseAnswer} from './core_error';
import type {Core} from './questions';

export const kRoot = fileURLToPath(new URL('../../../../..', import.meta.url));
const kCore = process.env.ORDAIN_CORE ?? `${kRoot}/build/wasm/ordain_core.wasm`;

let module: Promise<WebAssembly.Module> | undefined;

// `scenario`: "raft/leader_crash", in the folder scenarios/.
export const textOf = (scenario: string) => readFileSync(`${kRoot}/scenarios/${scenario}.json`, 'utf8');

export async function runOf(scenario: string, settings: string[] = []): Promise<Run> {
  return loadRun(await simulate(await coreInNode(), {scenario: textOf(scenario), settings}));
}

export async function coreInNode(): Promise<Core> {
  module ??= WebAssembly.compile(readFileSync(kCore));
  const core = await CoreModule.load(await module);
  return {
    ask: async question => parseAnswer(core.answer(JSON.stringify(question))),
    columns: async (first, last) => core.columns(first, last),
    close: () => core.close(),
  };
}
