<!-- A Markdown text. Links to other documents and lessons lead to their pages. -->
<script lang="ts">
  import {blocks, type Inline} from '../model/markdown';
  import {hrefOf, leavesLibrary} from '../model/shelf';

  const {text, folder = ''}: {text: string; folder?: string} = $props();
</script>

{#snippet words(parts: Inline[])}
  {#each parts as part, i (i)}
    {#if part.kind === 'strong'}<strong>{part.text}</strong>
    {:else if part.kind === 'em'}<em>{part.text}</em>
    {:else if part.kind === 'code'}<code>{part.text}</code>
    {:else if part.kind === 'link' && leavesLibrary(part.href, folder)}{part.text} (<code>{part.href.replaceAll('../', '')}</code>)
    {:else if part.kind === 'link'}<a href={hrefOf(part.href, folder)}>{part.text}</a>
    {:else}{part.text}{/if}
  {/each}
{/snippet}

<div class="prose">
  {#each blocks(text) as block, i (i)}
    {#if block.kind === 'heading'}
      <svelte:element this={`h${Math.min(6, block.level)}`}>{@render words(block.inline)}</svelte:element>
    {:else if block.kind === 'paragraph'}
      <p>{@render words(block.inline)}</p>
    {:else if block.kind === 'list'}
      <svelte:element this={block.ordered ? 'ol' : 'ul'}>
        {#each block.items as item, k (k)}<li>{@render words(item)}</li>{/each}
      </svelte:element>
    {:else if block.kind === 'code'}
      <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
      <pre tabindex="0"><code>{block.text}</code></pre>
    {:else}
      <div class="table">
        <table>
          {#if block.head.some(cell => cell.length)}
            <thead><tr>{#each block.head as cell, k (k)}<th scope="col">{@render words(cell)}</th>{/each}</tr></thead>
          {/if}
          <tbody>
            {#each block.rows as row, r (r)}
              <tr>{#each row as cell, k (k)}<td>{@render words(cell)}</td>{/each}</tr>
            {/each}
          </tbody>
        </table>
      </div>
    {/if}
  {/each}
</div>

<style>
  .prose > :global(* + *) { margin-top: 0.7em; }
  .prose :global(:is(ul, ol)) { padding-left: 1.4em; }
  .prose :global(li + li) { margin-top: 0.35em; }
  strong { font-weight: 620; color: var(--ink); }
  a { text-underline-offset: 3px; }
  code { font: 0.9em/1.5 var(--mono); color: var(--ink); }
  pre { padding: 12px 14px; background: var(--sunken); border-radius: 8px; overflow-x: auto; }
  .table { overflow-x: auto; }
  table { border-collapse: collapse; }
  th, td { text-align: left; vertical-align: top; padding: 7px 20px 7px 0; border-bottom: 1px solid var(--line); }
  th { font-weight: 600; }
</style>
