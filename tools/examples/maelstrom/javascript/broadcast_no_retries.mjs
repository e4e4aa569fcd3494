#!/usr/bin/env node
// Bug: forwards each message only once, so a partition loses it.
import {Broadcast} from './broadcast.mjs';

class NoRetries extends Broadcast {
  forward(peer, message) {
    this.send(peer, {type: 'broadcast', message});
  }
}

new NoRetries().run();
