#!/usr/bin/env node
// Bug: a peer's older sums overwrite newer ones, so additions are lost.
import {Counter} from './counter.mjs';

class Overwrite extends Counter {
  onMerge({sums}) {
    Object.assign(this.sums, sums);
  }
}

new Overwrite().run();
