#!/usr/bin/env node
// A linearizable store with one CASPaxos register (Rystsov, 2018) for each key.
// It tolerates partitions. Its state is in memory, so it does not tolerate restarts.
import {
  NO_SUCH_KEY, Node, PRECONDITION_FAILED, RpcError, TIMEOUT, UNAVAILABLE, isMain,
} from './node.mjs';

export function existing(value) {
  if (value === null) throw new RpcError(NO_SUCH_KEY, 'no such key');
  return value;
}

export class LinKv extends Node {
  registers = new Map();
  highestBallot = 0;

  async onRead({key}) {
    return {value: existing(await this.propose(key, (old) => old))};
  }

  async onWrite({key, value}) {
    await this.propose(key, () => value);
  }

  async onCas({key, from, to}) {
    const found = await this.propose(key, (old) => (old === from ? to : old));
    if (existing(found) !== from) throw new RpcError(PRECONDITION_FAILED, `the value is ${found}`);
  }

  // Applies `change` to a key's value, and returns the previous value.
  async propose(key, change) {
    const count = this.nodeIds.length;
    const round = Math.floor(this.highestBallot / count) + 1;
    const ballot = this.highestBallot = round * count + this.nodeIds.indexOf(this.id);
    const promises = await this.majority({type: 'prepare', key, ballot}, UNAVAILABLE);
    const old = promises.reduce((a, b) => (b.accepted > a.accepted ? b : a)).value;
    // A value that only a minority accepts may still be chosen later: the outcome is unknown.
    await this.majority({type: 'accept', key, ballot, value: change(old)}, TIMEOUT);
    return old;
  }

  // Sends a request to all nodes, and resolves as soon as a majority has agreed.
  majority(request, errorCode) {
    return new Promise((resolve, reject) => {
      const replies = [];
      const votes = this.nodeIds.map(async (node) => {
        replies.push(await this.call(node, request, 400));
        if (2 * replies.length > this.nodeIds.length) resolve([...replies]);
      });
      Promise.allSettled(votes).then(() => reject(new RpcError(errorCode, 'no majority')));
    });
  }

  onPrepare({key, ballot}) {
    const {accepted, value} = this.promise(key, ballot);
    return {accepted, value};
  }

  onAccept({key, ballot, value}) {
    Object.assign(this.promise(key, ballot), {accepted: ballot, value});
  }

  promise(key, ballot) {
    this.highestBallot = Math.max(this.highestBallot, ballot);
    const register = this.register(key);
    if (ballot < register.promised) throw new RpcError(UNAVAILABLE, 'preempted');
    register.promised = ballot;
    return register;
  }

  register(key) {
    if (!this.registers.has(key)) this.registers.set(key, {promised: 0, accepted: 0, value: null});
    return this.registers.get(key);
  }
}

if (isMain(import.meta)) new LinKv().run();
