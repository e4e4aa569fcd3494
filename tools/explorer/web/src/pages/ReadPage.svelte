<!-- A document of the scenarios' folder, such as the one for teachers. A link cannot tell a lesson from a
     document, so this page passes a lesson on to its own. -->
<script lang="ts">
  import {Lexer} from 'marked';
  import {writeAddress} from '../model/address';
  import Header from '../ui/Header.svelte';
  import Prose from '../ui/Prose.svelte';
  import type {PageProps} from './props';

  const {about, library}: PageProps = $props();
  const file = $derived(about.get('file') ?? 'lessons/TEACHING.md');
  const text = $derived(library.text(file));
  const isLesson = (markdown: string) => Lexer.lex(markdown).some(token => token.type === 'code' && token.lang === 'json lesson');
</script>

<Header><a class="tool" href="#/">Lessons</a></Header>
<main>
  {#await text then text}
    {#if isLesson(text)}<p {@attach () => location.replace(writeAddress('lesson', {file}))}>Opening the lesson…</p>
    {:else}<Prose {text} folder={file.slice(0, file.lastIndexOf('/') + 1)} />{/if}
  {:catch}
    <h1>File not found: {file}</h1>
  {/await}
</main>

<style>
  main { max-width: 780px; margin: 0 auto; padding: 40px var(--gap) 80px; font-size: 15px; line-height: 24px; color: var(--ink-2); }
  main :global(h1) { font-size: 25px; line-height: 32px; font-weight: 580; letter-spacing: -0.016em; color: var(--ink); }
  main :global(h2) { font-size: 17px; line-height: 24px; font-weight: 600; color: var(--ink); margin-top: 34px; }
  a { text-decoration: none; }
</style>
