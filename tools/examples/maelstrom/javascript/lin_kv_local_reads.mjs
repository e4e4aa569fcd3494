#!/usr/bin/env node
// Bug: reads its own replica without a majority, so a partitioned node returns stale values.
import {LinKv, existing} from './lin_kv.mjs';

class LocalReads extends LinKv {
  onRead({key}) {
    return {value: existing(this.register(key).value)};
  }
}

new LocalReads().run();
