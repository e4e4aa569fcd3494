// Long work in a core of its own: the page goes on meanwhile, and can stop it at any time.
import {startCore} from '../core/client';
import type {Core} from '../core/questions';

export class Aside {
  running = $state(false);
  private leave = () => {};

  // What `work` answers with; nothing where it was stopped.
  async do<T>(work: (core: Core) => Promise<T>): Promise<T | undefined> {
    this.stop();
    this.running = true;
    const stopped = new Promise<undefined>(resolve => (this.leave = () => resolve(undefined))), mine = this.leave;
    const core = await startCore();
    try {
      return await Promise.race([work(core), stopped]);
    } finally {
      core.close();
      if (this.leave === mine) this.running = false;
    }
  }
  stop(): void {
    this.leave();
    this.running = false;
  }
}
