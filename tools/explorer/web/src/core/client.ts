// Cores for a page: each is a worker with one open run (protocol.ts, `Core`).
import {parseAnswer} from './core_error';
import {inlinedBytes} from './inlined';
import type {Columns} from './protocol';
import type {Answer, Core, Question} from './questions';
import {RecordedCore, recordingInPage} from './recorded_core';
import {isServed, ServedCore} from './served_core';
import type {FromWorker, ToWorker} from './worker';

// Compiled once, whatever the number of workers.
let module: Promise<WebAssembly.Module> | undefined;

export async function startCore(): Promise<Core> {
  const recorded = recordingInPage();
  if (recorded) return new RecordedCore(recorded);
  if (isServed()) return new ServedCore();
  module ??= compileCore();
  const compiled = await module; // first, or nobody would hear a worker that cannot start
  return new WorkerCore(await startWorker(), compiled);
}

// In a page that is one file, the core stands in an element; else it lies beside the page, packed in a
// way that asks nothing of whoever serves it, and is compiled as it comes.
async function compileCore(): Promise<WebAssembly.Module> {
  const inlined = document.getElementById('ordain-core');
  if (inlined) return WebAssembly.compile(await inlinedBytes(inlined));
  const answer = await fetch(new URL('ordain_core.bin', document.baseURI));
  if (!answer.ok) throw new Error(`the simulator could not be loaded: ${answer.url} gives ${answer.status}`);
  const unpacked = answer.body!.pipeThrough(new DecompressionStream('gzip'));
  return WebAssembly.compileStreaming(new Response(unpacked, {headers: {'Content-Type': 'application/wasm'}}));
}

async function startWorker(): Promise<Worker> {
  if (import.meta.env.MODE === 'file') {
    return new (await import('./worker?worker&inline')).default();
  }
  return new Worker(new URL('./worker.ts', import.meta.url), {type: 'module'});
}

class WorkerCore implements Core {
  private readonly waiting = new Map<number, {resolve(value: never): void; reject(error: Error): void}>();
  private asked = 0;
  private broken?: Error;

  constructor(private readonly worker: Worker, module: WebAssembly.Module) {
    worker.onmessage = ({data}: MessageEvent<FromWorker>) => this.hear(data);
    worker.onerror = event => this.fail(new Error(event.message || 'the core could not be started'));
    this.post({module});
  }

  ask<Q extends Question>(question: Q): Promise<Answer<Q>> {
    return this.expect(number => ({number, question: JSON.stringify(question)}));
  }

  columns(first: number, last: number): Promise<Columns> {
    return this.expect(number => ({number, first, last}));
  }

  // Nobody waits any more: what was asked stays unanswered.
  close(): void {
    this.worker.terminate();
    this.waiting.clear();
  }

  private post(message: ToWorker): void {
    this.worker.postMessage(message);
  }

  private expect<T>(message: (number: number) => ToWorker): Promise<T> {
    if (this.broken) return Promise.reject(this.broken);
    const number = ++this.asked;
    return new Promise((resolve, reject) => {
      this.waiting.set(number, {resolve, reject});
      this.post(message(number));
    });
  }

  private hear(data: FromWorker): void {
    if ('broken' in data) return this.fail(new Error(data.broken));
    const {resolve, reject} = this.waiting.get(data.number)!;
    this.waiting.delete(data.number);
    if ('columns' in data) return resolve(data.columns as never);
    try {
      resolve(parseAnswer<never>(data.answer));
    } catch (error) {
      reject(error as Error);
    }
  }

  private fail(error: Error): void {
    this.broken ??= error;
    for (const {reject} of this.waiting.values()) reject(error);
    this.close();
  }
}
