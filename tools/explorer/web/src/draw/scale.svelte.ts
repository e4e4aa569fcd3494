// How much the page is magnified; ui/scale.svelte.ts sets it.
export const scale = $state({factor: 1});
