// A core in the program that serves the page: a project's own program, whose protocols the page's
// module does not know (tools/explorer/server/cores.h). It says so in the page's head.
import {parseAnswer} from './core_error';
import type {Columns} from './protocol';
import type {Answer, Core, Question} from './questions';

export const isServed = (): boolean => document.querySelector('meta[name="ordain-core"]') !== null;

export class ServedCore implements Core {
  private readonly address = new URL(`cores/${crypto.getRandomValues(new Uint32Array(1))[0]}`, document.baseURI);
  private last: Promise<unknown> = Promise.resolve();
  private readonly closed = new AbortController();

  ask<Q extends Question>(question: Q): Promise<Answer<Q>> {
    return this.inTurn(async () => {
      const answer = await this.request('', {method: 'POST', body: JSON.stringify(question)});
      return parseAnswer<Answer<Q>>(await answer.text());
    });
  }

  columns(first: number, last: number): Promise<Columns> {
    return this.inTurn(async () => {
      const answer = await this.request(`/columns/${first}-${last}`);
      if (!answer.ok) return parseAnswer<Columns>(await answer.text());
      return columnsOf(await answer.arrayBuffer(), first, last - first + 1);
    });
  }

  close(): void {
    this.closed.abort();
    void fetch(this.address, {method: 'DELETE', keepalive: true});
  }

  private request(path: string, how: RequestInit = {}): Promise<Response> {
    return fetch(this.address + path, {...how, signal: this.closed.signal});
  }

  // Requests of their own connections may overtake each other.
  private inTurn<T>(ask: () => Promise<T>): Promise<T> {
    const answer = this.last.then(ask);
    this.last = answer.catch(() => {});
    return answer;
  }
}

function columnsOf(bytes: ArrayBuffer, first: number, count: number): Columns {
  let end = 0;
  const next = (width: number) => bytes.slice(end, (end += width * count));
  return {
    first,
    time: new Float64Array(next(8)),
    step: new Uint32Array(next(4)),
    kind: new Uint8Array(next(1)),
    node: new Uint16Array(next(2)),
    peer: new Uint16Array(next(2)),
    what: new Uint16Array(next(2)),
    pair: new Uint32Array(next(4)),
  };
}
