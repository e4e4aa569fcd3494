<!-- The first page: what one can learn, in order, what campaigns found, and the scenarios of the folder. A page that was sent
     with a run inside shows that run. -->
<script lang="ts">
  import {lessonsOf} from '../model/shelf';
  import Header from '../ui/Header.svelte';
  import type {PageProps} from '.';
  import Findings from './home/Findings.svelte';
  import Lessons from './home/Lessons.svelte';
  import Scenarios from './home/Scenarios.svelte';
  import RunPage from './RunPage.svelte';

  const {about, library}: PageProps = $props();
</script>

{#if library.first}
  <RunPage {about} {library} />
{:else}
  {#await lessonsOf(library) then lessons}
    {#if lessons.length}
      <Header>
        <nav aria-label="Pages">
          <a class="tool" href="#/" aria-current="page">Lessons</a>
          <a class="tool" href="#/read?file=lessons/TEACHING.md">For teachers</a>
        </nav>
      </Header>
      <main>
        <section class="lessons">
          <h1>Distributed systems, step by step</h1>
          <p>Each lesson is a deterministic simulation. Pause it, step through it and inject faults.</p>
          <Lessons {library} />
        </section>
        <aside aria-label="Failures and scenarios"><Findings {library} /><Scenarios {library} /></aside>
      </main>
    {:else}
      <Header />
      <main class="project">
        <h1>Explore a run</h1>
        <p>Choose a scenario to step through its run and inject faults.</p>
        <Findings {library} /><Scenarios {library} />
      </main>
    {/if}
  {/await}
{/if}

<style>
  nav { display: flex; gap: 2px; }
  nav a { text-decoration: none; }
  main { display: grid; grid-template-columns: minmax(0, 1fr) minmax(380px, 34%); min-height: calc(100% - 57px); }
  main.project { display: block; max-width: 720px; margin: auto; padding: 28px var(--gap); }
  .project p { margin-bottom: 24px; }
  .lessons { padding: 28px 48px 32px var(--gap); }
  h1 { font-size: 25px; line-height: 32px; font-weight: 580; letter-spacing: -0.016em; text-wrap: balance; }
  p { font-size: 15px; line-height: 22px; color: var(--ink-2); margin-top: 8px; }
  aside { border-left: 1px solid var(--line); padding: 32px var(--gap) 32px 28px; min-width: 0; }
  @media (max-width: 1000px) {
    main { grid-template-columns: minmax(0, 1fr); }
    .lessons { padding: 16px var(--gap) 12px; }
    aside { border: 0; border-top: 1px solid var(--line); padding: 22px var(--gap) 40px; }
  }
</style>
