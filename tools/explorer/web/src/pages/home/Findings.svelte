<!-- What campaigns found, the newest first. Each opens at the moment it breaks. -->
<script lang="ts">
  import {writePlace} from '../../model/address';
  import type {Finding, Library} from '../../model/library';
  import {ago} from '../../model/ago';
  import {sentence, violated} from '../../model/story';
  import Icon from '../../ui/Icon.svelte';

  const {library}: {library: Library} = $props();
  const kFew = 3;
  let all = $state(false);

  const count = (number: number, what: string) => `${number} ${what}${number === 1 ? '' : 's'}`;
  const takes = ({faults, operations}: Finding) =>
    faults === undefined ? '' : faults ? `, ${count(faults, 'fault')}` : `, ${count(operations!, 'operation')}`;
</script>

{#await library.findings() then found}
  {#if found.length}
    <section>
      <h2><Icon name="warning" size={15} />{count(found.length, 'failing run')}</h2>
      <p>Saved by fuzzing campaigns. Each run opens at its violation.</p>
      <ul>
        {#each all ? found : found.slice(0, kFew) as one (one.file)}
          <li>
            <a href={writePlace({scenario: one.file, changes: []})}>
              <span class="reason">{sentence(one.reason ?? violated(one.property))}</span>
              <span class="about">{one.name.replaceAll('_', ' ')}{takes(one)}<time>{ago(one.saved_ms, Date.now())}</time></span>
            </a>
          </li>
        {/each}
      </ul>
      {#if found.length > kFew && !all}<button class="act" onclick={() => (all = true)}>Show all {found.length}</button>{/if}
    </section>
  {/if}
{/await}

<style>
  section { margin-bottom: 34px; }
  h2 { display: flex; gap: 8px; align-items: center; }
  h2 :global(svg) { color: var(--fault); }
  p, .about { color: var(--ink-2); }
  p { margin: 2px 0 10px; }
  ul { list-style: none; padding: 0; }
  li { border-top: 1px solid var(--line); }
  a { display: block; padding: 9px 0; text-decoration: none; overflow-wrap: anywhere; }
  a:hover .reason { text-decoration: underline; text-underline-offset: 3px; text-decoration-color: var(--line-2); }
  .reason { font-weight: 540; display: block; text-wrap: pretty; }
  .about { display: flex; font-size: 13px; }
  time { margin-left: auto; padding-left: 12px; white-space: nowrap; }
  button { margin-top: 4px; }
</style>
