<!-- A Markdown text. Links to other documents and lessons lead to their pages. HTML stays text. -->
<script lang="ts">
  import {Lexer, type MarkedToken, type Token} from 'marked';
  import {getContext} from 'svelte';
  import {Library} from '../model/library';
  import {hrefOf, isRelative, leavesLibrary, resolve} from '../model/shelf';

  const {text, folder = ''}: {text: string; folder?: string} = $props();
  const library = getContext<Library>(Library);

  // The lexer leaves character references, such as `&le;`, to the browser.
  const decoded = (words: string) =>
    words.replace(/&#?\w+;/g, one => new DOMParser().parseFromString(`<p>${one}`, 'text/html').body.textContent);
</script>

{#snippet nodes(tokens: Token[])}
  {#each tokens as MarkedToken[] as token, i (i)}
    {#if token.type === 'heading'}<svelte:element this={`h${token.depth}`}>{@render nodes(token.tokens)}</svelte:element>
    {:else if token.type === 'paragraph'}<p>{@render nodes(token.tokens)}</p>
    {:else if token.type === 'blockquote' || token.type === 'strong' || token.type === 'em' || token.type === 'del'}
      <svelte:element this={token.type}>{@render nodes(token.tokens)}</svelte:element>
    {:else if token.type === 'hr' || token.type === 'br'}<svelte:element this={token.type} />
    {:else if token.type === 'list'}
      <svelte:element this={token.ordered ? 'ol' : 'ul'} start={token.start === '' ? undefined : token.start}>
        {#each token.items as item, k (k)}
          <li>{#if item.task}{item.checked ? '☑ ' : '☐ '}{/if}{@render nodes(item.tokens)}</li>
        {/each}
      </svelte:element>
    {:else if token.type === 'code'}
      <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
      <pre tabindex="0"><code>{token.text}</code></pre>
    {:else if token.type === 'table'}
      <div class="table">
        <table>
          {#if token.header.some(cell => cell.text)}
            <thead><tr>{#each token.header as cell, k (k)}<th scope="col" style:text-align={cell.align}>{@render nodes(cell.tokens)}</th>{/each}</tr></thead>
          {/if}
          <tbody>
            {#each token.rows as row, r (r)}
              <tr>{#each row as cell, k (k)}<td style:text-align={cell.align}>{@render nodes(cell.tokens)}</td>{/each}</tr>
            {/each}
          </tbody>
        </table>
      </div>
    {:else if token.type === 'codespan'}<code>{token.text}</code>
    {:else if token.type === 'link' && leavesLibrary(token.href, folder)}{@render nodes(token.tokens)} (<code>{token.href.replaceAll('../', '')}</code>)
    {:else if token.type === 'link'}<a href={hrefOf(decoded(token.href), folder)} title={token.title}>{@render nodes(token.tokens)}</a>
    {:else if token.type === 'image' && !isRelative(token.href)}<a href={hrefOf(token.href, folder)}>{token.text || token.href}</a>
    {:else if token.type === 'image'}
      {#await library.image(resolve(token.href, folder)) then src}<img {src} alt={token.text} title={token.title}>{/await}
    {:else if token.type === 'html' && token.block}<p>{token.text}</p>
    {:else if token.type === 'html' || token.type === 'escape'}{token.text}
    {:else if token.type === 'text' && token.tokens}{@render nodes(token.tokens)}
    {:else if token.type === 'text'}{decoded(token.text)}{/if}
  {/each}
{/snippet}

<div class="prose">{@render nodes(Lexer.lex(text))}</div>

<style>
  .prose > :global(* + *), .prose :global(:is(blockquote, li) > * + :is(p, pre, blockquote)) { margin-top: 0.7em; }
  .prose :global(:is(ul, ol)) { padding-left: 1.4em; }
  .prose :global(:is(li + li, li > ul, li > ol)) { margin-top: 0.35em; }
  .prose :global(blockquote) { margin-inline: 0; padding-left: 1em; border-left: 3px solid var(--line); }
  img { max-width: 100%; }
  .prose :global(strong) { font-weight: 620; color: var(--ink); }
  a { text-underline-offset: 3px; }
  code { font: 0.9em/1.5 var(--mono); color: var(--ink); }
  pre { padding: 12px 14px; background: var(--sunken); border-radius: 8px; overflow-x: auto; }
  .table { overflow-x: auto; }
  table { border-collapse: collapse; }
  th, td { text-align: left; vertical-align: top; padding: 7px 20px 7px 0; border-bottom: 1px solid var(--line); }
  th { font-weight: 600; }
</style>
