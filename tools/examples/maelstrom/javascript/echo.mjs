#!/usr/bin/env node
// Returns what it receives.
import {Node} from './node.mjs';

class Echo extends Node {
  onEcho({echo}) {
    return {echo};
  }
}

new Echo().run();
