import {mount} from 'svelte';
import App from './App.svelte';
import {Library} from './model/library';
import './ui/tokens.css';
import './ui/base.css';
import {theme} from './ui/theme.svelte';

const target = document.getElementById('app')!;
try {
  theme.start(new URLSearchParams(location.search).get('theme'));
  if (typeof WebAssembly !== 'object' && !document.getElementById('ordain-recording')) throw new Error('WebAssembly is turned off');
  mount(App, {target, props: {library: await Library.load()}});
} catch (error) {
  const message = document.getElementById('unstarted')!;
  target.replaceChildren();
  message.append(document.createElement('br'), String(error));
  message.style.animation = 'none';
}
