#!/usr/bin/env node
// Forwards each new message to its neighbours, and repeats it until they acknowledge it.
import {Node, isMain} from './node.mjs';

export class Broadcast extends Node {
  neighbours = [];
  messages = new Set();

  onTopology({topology}) {
    this.neighbours = topology[this.id];
  }

  onRead() {
    return {messages: [...this.messages]};
  }

  onBroadcast({message}, src) {
    if (this.messages.has(message)) return;
    this.messages.add(message);
    for (const peer of this.neighbours) {
      if (peer !== src) this.forward(peer, message);
    }
  }

  forward(peer, message) {
    this.call(peer, {type: 'broadcast', message}).catch((error) => {
      console.error(`retrying ${message}: ${error.message}`);
      this.forward(peer, message);
    });
  }
}

if (isMain(import.meta)) new Broadcast().run();
