<!-- The page's few signs. What they do is said by the button around them. -->
<script lang="ts" module>
  const kFilled = {
    play: 'M4 2.2v11.6L13.5 8z',
    pause: 'M3.5 2.5h3.2v11H3.5zM9.3 2.5h3.2v11H9.3z',
    last: 'M12.2 3H14v10h-1.8zM2 3v10l9-5z',
  };
  const kDrawn = {
    back: 'M10.5 3.2L5 8l5.5 4.8',
    next: 'M5.5 3.2L11 8l-5.5 4.8',
    more: 'M3.5 6L8 10.5L12.5 6',
    close: 'M4 4l8 8M12 4l-8 8',
    expand: 'M9.5 2.5h4v4M13.5 2.5L9 7M6.5 13.5h-4v-4M2.5 13.5L7 9',
    shrink: 'M13.5 6.5h-4v-4M9.5 6.5L14 2M2.5 9.5h4v4M6.5 9.5L2 14',
    check: 'M2.5 8.5L6 12l7.5-8',
    warning: 'M8 1.8L14.8 13.8H1.2zM8 6v3.6M8 11.7v.01',
    theme: 'M8 1.8a6.2 6.2 0 1 0 0 12.4a6.2 6.2 0 1 0 0-12.4z',
    copyright: 'M8 1.8a6.2 6.2 0 1 0 0 12.4a6.2 6.2 0 1 0 0-12.4zM9.9 6.3a2.5 2.5 0 1 0 0 3.4',
    dice: 'M3 3h10v10H3zM5.8 5.8v.01M10.2 10.2v.01M8 8v.01',
  };
  export type IconName = keyof typeof kFilled | keyof typeof kDrawn;
</script>

<script lang="ts">
  const {name, size = 16}: {name: IconName; size?: number} = $props();
</script>

<svg width={size} height={size} viewBox="0 0 16 16" aria-hidden="true">
  {#if name in kFilled}
    <path d={kFilled[name as keyof typeof kFilled]} fill="currentColor" />
  {:else}
    <path
      d={kDrawn[name as keyof typeof kDrawn]}
      fill="none"
      stroke="currentColor"
      stroke-width={name === 'back' || name === 'next' || name === 'check' ? 2 : 1.6}
      stroke-linecap="round"
      stroke-linejoin="round"
    />
    {#if name === 'theme'}<path d="M8 2a6 6 0 0 1 0 12z" fill="currentColor" />{/if}
  {/if}
</svg>

<style>
  svg { display: block; flex: none; }
</style>
