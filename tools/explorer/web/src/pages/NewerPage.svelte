<!-- Refuses a link of a newer engine, which could show another run here. -->
<script lang="ts">
  import {kEngine} from '../model/address';
  import Header from '../ui/Header.svelte';
  import type {PageProps} from './props';

  const {about}: PageProps = $props();
</script>

<Header />
<main>
  <h1>Cannot open this link</h1>
  <p>It is from a newer version of Ordain (engine {about.get('engine')}), and this explorer has engine {kEngine}. Upgrade Ordain to open it.</p>
  <a href="#/">Home</a>
</main>

<style>
  main { display: grid; gap: 10px; max-width: 60ch; padding: 72px var(--gap); margin: auto; }
  h1 { font-size: 25px; line-height: 32px; font-weight: 580; }
</style>
