// Reads what tools/wasm/one_file.mjs has packed into an element: gzip, as Base64.
export function inlinedBytes(element: HTMLElement): Promise<ArrayBuffer> {
  const text = atob(element.textContent), bytes = new Uint8Array(text.length);
  for (let i = 0; i < text.length; ++i) bytes[i] = text.charCodeAt(i);
  return new Response(new Blob([bytes]).stream().pipeThrough(new DecompressionStream('gzip'))).arrayBuffer();
}
