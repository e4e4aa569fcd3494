#!/usr/bin/env node
// A PN-counter (Shapiro et al., 2011), for the workloads g-counter and pn-counter.
import {Node, isMain} from './node.mjs';

export class Counter extends Node {
  // "+n0" is the sum of n0's increments and "-n0" that of its decrements. Both only grow.
  sums = {};

  onInit(body) {
    super.onInit(body);
    setInterval(() => this.gossip(), 1000);
  }

  onAdd({delta}) {
    const key = (delta < 0 ? '-' : '+') + this.id;
    this.sums[key] = (this.sums[key] ?? 0) + Math.abs(delta);
  }

  onRead() {
    let value = 0;
    for (const [key, n] of Object.entries(this.sums)) value += key[0] === '-' ? -n : n;
    return {value};
  }

  onMerge({sums}) {
    for (const [key, n] of Object.entries(sums)) this.sums[key] = Math.max(this.sums[key] ?? 0, n);
  }

  gossip() {
    for (const peer of this.nodeIds) {
      if (peer !== this.id) this.send(peer, {type: 'merge', sums: this.sums});
    }
  }
}

if (isMain(import.meta)) new Counter().run();
