// Unpacks the script of a page that is one file, and runs it. tools/wasm/one_file.mjs bundles this.
import {inlinedBytes} from './inlined';

void inlinedBytes(document.getElementById('ordain-page')!)
  .then(script => import(URL.createObjectURL(new Blob([script], {type: 'text/javascript'}))));
