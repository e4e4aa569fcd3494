<!-- The first page: the systems, the lessons and saved failures. The catalogue of scenarios is one click
     further, unless the folder has no playgrounds. A page that was sent with a run inside shows that run. -->
<script lang="ts">
  import {isServed} from '../core/served_core';
  import {kSystems, playgroundFile} from '../model/play/systems';
  import {lessonsOf} from '../model/shelf';
  import Header from '../ui/Header.svelte';
  import type {PageProps} from './props';
  import Findings from './home/Findings.svelte';
  import Lessons from './home/Lessons.svelte';
  import NextLesson from './home/NextLesson.svelte';
  import Playgrounds from './home/Playgrounds.svelte';
  import Scenarios from './home/Scenarios.svelte';
  import Systems from './home/Systems.svelte';
  import RunPage from './RunPage.svelte';

  const {about, library}: PageProps = $props();
  const systems = $derived(kSystems.filter(({system}) => library.entries.some(({file}) => file === playgroundFile(system))));
</script>

{#if library.first && about.get('view') !== 'scenarios'}
  <RunPage {about} {library} />
{:else}
  {#await lessonsOf(library) then lessons}
    {const catalogue = $derived(about.get('view') === 'scenarios' || !(systems.length || lessons.length))}
    <Header>
      <nav aria-label="Pages">
        {#if systems.length}<a class="tool" href="#/?view=scenarios" aria-current={catalogue ? 'page' : undefined}>Scenarios</a>{/if}
        {#if lessons.length}<a class="tool" href="#/read?file=lessons/TEACHING.md">For teachers</a>{/if}
      </nav>
    </Header>
    <main class={{narrow: catalogue || !systems.length}}>
      {#if catalogue}
        <h1>Explore a run</h1>
        <p>Choose a scenario to step through its run and inject faults.</p>
      {:else}
        <h1>Distributed systems, step by step</h1>
        <div class="intro">
          <p>Send requests to a simulated cluster, crash its servers and cut its links. You can undo everything.</p>
          {#if !library.isOneFile && !isServed()}
            <a class="act" href="course.html" download title="All playgrounds and lessons in one file, which needs only a browser">Download the course</a>
          {/if}
        </div>
        {#if lessons.length}<NextLesson {lessons} />{/if}
        {#if systems.length}<Systems {systems} {lessons} />{/if}
      {/if}
      <Playgrounds {library} except={catalogue ? [] : systems.map(({system}) => system)} />
      <Findings {library} />
      {#if !catalogue && lessons.length}<section><h2>All lessons, in order</h2><Lessons {lessons} /></section>{/if}
      {#if catalogue || !systems.length}<Scenarios {library} />{/if}
    </main>
  {/await}
{/if}

<style>
  nav { display: flex; gap: 2px; }
  nav a { text-decoration: none; }
  main { max-width: 1160px; margin: auto; padding: 28px var(--gap); }
  .narrow { max-width: 720px; }
  .intro { display: flex; flex-wrap: wrap; align-items: baseline; justify-content: space-between; gap: 0 16px; margin-bottom: 8px; }
  .intro p { margin-bottom: 8px; }
  .intro a { display: inline-flex; align-items: center; text-decoration: none; }
  section { margin-bottom: 28px; }
  h1 { font-size: 25px; line-height: 32px; font-weight: 580; letter-spacing: -0.016em; text-wrap: balance; }
  h2 { font-size: 19px; line-height: 26px; color: var(--ink); }
  p { font-size: 15px; line-height: 22px; color: var(--ink-2); margin: 8px 0 24px; }
</style>
