// Puts the licence notices of all third-party code in the page into the page itself, where
// src/ui/Licences.svelte shows them, and into notices.txt for the packages.
import {readdirSync, readFileSync} from 'node:fs';
import {join} from 'node:path';
import type {Plugin, Rollup} from 'vite';

const kRule = `\n${'='.repeat(78)}\n`;
const kInCore = ['boost', 'nlohmann-json', 'xxhash', 'utfcpp', 'llvm', 'wasi-libc']; // the WebAssembly module
const kPackageFolder = /^\0?(.*\/node_modules\/(?:@[^/]+\/)?[^/]+)\//;

const read = (...path: string[]): string => readFileSync(join(...path), 'utf8');

// Returns the folders of the npm packages that have code in the bundle.
function packagesIn(bundle: Rollup.OutputBundle, web: string): string[] {
  const modules = Object.values(bundle).flatMap(file => (file.type === 'chunk' ? Object.entries(file.modules) : []));
  return modules.filter(([, module]) => module.renderedLength > 0).flatMap(([id]) => {
    if (id.startsWith('\0vite/')) return [join(web, 'node_modules/vite')]; // helpers that Vite injects
    return kPackageFolder.exec(id)?.slice(1) ?? [];
  });
}

// Returns one notice for each distinct licence text, headed by the packages that have it.
function noticesOf(folders: Set<string>): string[] {
  const byText = new Map<string, string[]>();
  for (const folder of [...folders].sort()) {
    const file = readdirSync(folder).sort().find(name => /^(licen[cs]e|copying)/i.test(name));
    if (file === undefined) throw new Error(`${folder} is in the page, but has no licence file`);
    // Vite's file goes on with the licences of its own dependencies, which are not in the page.
    const text = read(folder, file).split('# Licenses of bundled dependencies')[0].trim();
    const {name, version} = JSON.parse(read(folder, 'package.json')) as {name: string; version: string};
    byText.set(text, [...(byText.get(text) ?? []), `${name} ${version}`]);
  }
  return [...byText].map(([text, names]) => `${names.join('\n')}\n\n${text}\n`);
}

// Returns the plugin for the page, and the one for its workers, which are bundled on their own.
export function notices(root: string): {page: Plugin; worker: () => Plugin[]} {
  const web = join(root, 'tools/explorer/web'), folders = new Set<string>();
  const collect = (bundle: Rollup.OutputBundle = {}): void => {
    for (const folder of packagesIn(bundle, web)) folders.add(folder);
  };
  const text = (): string => [
    `The Ordain explorer\n\n${read(root, 'LICENSE')}`,
    ...noticesOf(folders),
    ...kInCore.map(name => read(root, 'tools/setup/package/notices', `${name}.txt`)),
  ].join(kRule);

  const page: Plugin = {
    name: 'notices',
    transformIndexHtml: {
      order: 'post',
      handler(html, {bundle}) {
        collect(bundle);
        const escaped = text().replaceAll('&', '&amp;').replaceAll('<', '&lt;');
        return html.replace('</body>', () => `<template id="ordain-notices">${escaped}</template>\n</body>`);
      },
    },
    generateBundle(_, bundle) {
      collect(bundle);
      this.emitFile({type: 'asset', fileName: 'notices.txt', source: text()});
    },
  };
  return {page, worker: () => [{name: 'notices-of-worker', generateBundle: (_, bundle) => collect(bundle)}]};
}
