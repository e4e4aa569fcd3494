<!-- The page's top: where one is, and what this page alone offers. -->
<script lang="ts">
  import type {Snippet} from 'svelte';
  import PageTools from './PageTools.svelte';

  interface Props {
    children?: Snippet; // where one is: the run, the lesson
    tools?: Snippet;
    isBare?: boolean; // the page offers the theme and the licences elsewhere
  }
  const {children, tools, isBare = false}: Props = $props();
</script>

<header>
  <a class="mark" href="#/">
    <svg width="20" height="20" viewBox="0 0 20 20" aria-hidden="true">
      <path d="M2 5h16M2 15h16M5 5l8 10" fill="none" stroke="currentColor" stroke-width="1.6" />
      <circle cx="5" cy="5" r="2.4" fill="currentColor" /><circle cx="13" cy="15" r="2.4" fill="currentColor" />
    </svg>
    <span>Ordain</span>
  </a>
  <div class="here">{@render children?.()}</div>
  <div class="tools">
    {@render tools?.()}
    {#if !isBare}<PageTools />{/if}
  </div>
</header>

<style>
  header {
    grid-area: head; display: flex; align-items: center; gap: 8px 20px; padding: 0 var(--gap); min-height: 56px;
    border-bottom: 1px solid var(--line); min-width: 0;
  }
  .mark { font-size: 16px; font-weight: 650; letter-spacing: -0.01em; display: flex; align-items: center; gap: 9px; text-decoration: none; min-height: 32px; }
  .here { flex: 1; min-width: 0; display: flex; align-items: center; gap: 8px 12px; }
  .tools { display: flex; gap: 4px; align-items: center; }
  @media (max-width: 719px) {
    header { min-height: 52px; gap: 8px 10px; flex-wrap: wrap; padding-top: 8px; padding-bottom: 8px; }
    .mark span { position: absolute; width: 1px; height: 1px; overflow: hidden; clip-path: inset(50%); }
  }
</style>
