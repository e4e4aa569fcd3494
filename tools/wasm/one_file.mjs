// node one_file.mjs PAGE.html CORE.wasm OUT.html: the page with the core inside, for runs that are
// one file (tools/cli/page_file.h puts the run in). The script and the core are compressed with gzip.
import {readFileSync, writeFileSync} from 'node:fs';
import {createRequire} from 'node:module';
import {gzipSync} from 'node:zlib';

const [page, core, out] = process.argv.slice(2);

const element = (id, bytes) =>
  `<script type="application/octet-stream" id="${id}">${gzipSync(bytes, {level: 9}).toString('base64')}</script>\n`;

const fromWeb = createRequire(new URL('../explorer/web/', import.meta.url));
const [unpack] = fromWeb('esbuild').buildSync({
  entryPoints: [fromWeb.resolve('./src/core/unpack.ts')], bundle: true, minify: true, format: 'esm', target: 'es2020', write: false,
}).outputFiles;
const start = `<script type="module">${unpack.text}</script>`;

const html = readFileSync(page, 'utf8');
const [whole, script] = html.match(/<script type="module"[^>]*>([^]*?)<\/script>/);
// The styles are packed with the script, but for those of the message that shows if it cannot run.
const [styles, css] = html.replace(whole, '').match(/<style[^>]*>([^]*?)<\/style>/);
const unstarted = css.match(/[^{}]*#unstarted\{[^}]*\}|@keyframes unstarted\{.*?\}\}/g).join('');
const styled = `(document.adoptedStyleSheets = [new CSSStyleSheet()])[0].replaceSync(${JSON.stringify(css)});\n${script}`;
const inside = element('ordain-core', readFileSync(core)) + element('ordain-page', styled);
writeFileSync(out, html.replace(styles, () => `<style>${unstarted}</style>`).replace(whole, () => inside + start));
