<!-- Which page is shown: what the address says. -->
<script lang="ts">
  import {setContext} from 'svelte';
  import {type Address, isOfNewerEngine, readAddress} from './model/address';
  import {acceptAddress} from './model/history';
  import {Library} from './model/library';
  import {kPages} from './pages';
  import NewerPage from './pages/NewerPage.svelte';

  const {library}: {library: Library} = $props();
  // svelte-ignore state_referenced_locally
  setContext(Library, library);
  let address = $state.raw(readAddress(acceptAddress()));
  const Page = $derived(isOfNewerEngine(address.about) ? NewerPage : (kPages[address.page] ?? kPages['']));

  const subject = ({page, about}: Address) => [page, about.get('scenario'), about.get('text'), about.get('file')].join();
  function turn() {
    const next = readAddress(acceptAddress());
    if (subject(next) !== subject(address)) scrollTo(0, 0);
    address = next;
  }
</script>

<svelte:window onhashchange={turn} />

<Page about={address.about} {library} />
