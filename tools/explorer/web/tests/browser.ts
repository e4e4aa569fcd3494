// What the browser's tests share: the built page on a port of its own, the reader's Chromium, and the
// command line's program, which must make the same runs.
import {execFileSync, spawnSync} from 'node:child_process';
import {existsSync, readFileSync} from 'node:fs';
import {createRequire} from 'node:module';
import {delimiter, join} from 'node:path';
import {setTimeout} from 'node:timers/promises';
import {fileURLToPath} from 'node:url';
import {type Browser, type BrowserContextOptions, chromium, type Download, type Locator, type Page} from 'playwright-core';
import {preview, type PreviewServer} from 'vite';

export const kRoot = fileURLToPath(new URL('../../../..', import.meta.url));
export const kProgram = process.env.ORDAIN_PROGRAM ?? join(kRoot, 'build/release/ordain');
const kQuiet = [
  '--disable-gpu', '--disable-quic', '--no-first-run', '--disable-background-networking',
  '--disable-component-update', '--disable-sync',
];

function onPath(...names: string[]): string {
  const places = (process.env.PATH ?? '').split(delimiter);
  const found = names.flatMap(name => places.map(place => join(place, name))).find(existsSync);
  if (!found) throw new Error(`none of ${names.join(', ')} is on the PATH`);
  return found;
}

interface Visit extends BrowserContextOptions {
  url?: string; // absent: the served page
  theme?: 'light' | 'dark';
}

export class Reader {
  readonly complaints: string[] = []; // of the pages, on their consoles

  private constructor(private readonly browser: Browser, private readonly server: PreviewServer) {}

  static async start(): Promise<Reader> {
    const server = await preview({
      root: join(kRoot, 'tools/explorer/web'), logLevel: 'error', preview: {port: 0, host: '127.0.0.1'},
    });
    const path = onPath('chromium-headless-shell', 'chromium', 'chromium-browser', 'google-chrome');
    return new Reader(await chromium.launch({executablePath: path, args: kQuiet}), server);
  }
  // Opens an address, and waits for what it shows. Steps jump: no test waits for a glide.
  async open(hash: string, {url, theme = 'light', ...rest}: Visit = {}): Promise<Page> {
    const context = await this.browser.newContext({viewport: {width: 1440, height: 900}, reducedMotion: 'reduce', ...rest});
    context.setDefaultTimeout(Number(process.env.ORDAIN_PATIENCE_MS ?? 240_000));
    const page = await context.newPage();
    page.on('pageerror', error => this.complaints.push(String(error.stack)));
    page.on('console', message => message.type() === 'error' && this.complaints.push(`${message.text()} (${message.location().url})`));
    await page.goto(`${url ?? this.server.resolvedUrls!.local[0]}?theme=${theme}${hash}`);
    await page.locator('h1').first().waitFor();
    return page;
  }
  async close(): Promise<void> {
    await this.browser.close();
    await this.server.close();
  }
}

// What the program says of a run of a shipped scenario; one that fails is told like any other.
export function toldRun([scenario, ...options]: string[]): {digest: string} {
  const all = ['run', join(kRoot, 'scenarios', scenario), ...options, '--format', 'json', '--quiet'];
  const {stdout} = spawnSync(kProgram, all, {encoding: 'utf8', stdio: ['ignore', 'pipe', 'ignore']});
  return JSON.parse(stdout);
}

// Waits until a run's page has carried out all that was asked of it.
export const settled = (page: Page) => page.waitForFunction(() => document.querySelector('main[aria-busy=false]') !== null);

// Opens the drawer and each of its sections, and then one of its tabs. Does nothing to what is open.
export async function openDetails(page: Page, tab?: string): Promise<void> {
  const toggle = page.getByRole('button', {name: 'Details', exact: true});
  if (await toggle.getAttribute('aria-expanded') === 'false') await toggle.click();
  const closed = page.locator('#details > details:not([open]) > summary');
  while (await closed.count()) await closed.first().click();
  if (tab) await page.getByRole('tab', {name: tab, exact: true}).click();
}
export const openSettings = (page: Page) => page.getByRole('button', {name: 'Settings', exact: true}).click();

// The content of a picture's frame.
export const picture = (page: Page, name: string) => page.locator(`.frame > [role=group][aria-label="${name}"]`);
// Chooses a picture by its name in the chooser, and returns it.
export async function showPicture(page: Page, name: string): Promise<Locator> {
  await page.getByRole('combobox', {name: 'Picture'}).selectOption({label: name});
  await picture(page, name).waitFor();
  return picture(page, name);
}

// Chromium silently drops a page's eleventh download within a second.
const kBurstDownloads = 10, kBurstMs = 1100;
const downloadTimes: number[] = [];

// Returns the download that `start` causes.
export async function downloaded(page: Page, start: () => Promise<unknown>): Promise<Download> {
  const wait = (downloadTimes.at(-kBurstDownloads) ?? -Infinity) + kBurstMs - performance.now();
  if (wait > 0) await setTimeout(wait);
  const [file] = await Promise.all([page.waitForEvent('download'), start()]);
  downloadTimes.push(performance.now());
  return file;
}

// What a button puts on the clipboard. A run's buttons are in its drawer.
export async function copied(page: Page, button: string): Promise<string> {
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
  const target = page.getByRole('button', {name: button, exact: true}), details = page.getByRole('button', {name: 'Details', exact: true});
  await target.or(details).first().waitFor();
  if (await details.count()) await openDetails(page);
  await target.click();
  await page.getByRole('status').filter({hasText: 'to the clipboard'}).first().waitFor();
  return page.evaluate(() => navigator.clipboard.readText());
}

// The digest of the page's run, and of the run that its command makes in a shell.
export async function digests(page: Page): Promise<{page: string; command: string}> {
  await settled(page);
  const command = await copied(page, 'Copy command');
  const line = `${command.replace(/(^|\| )ordain /, '$1"$$0" ')} --format json`;
  // A played run may fail, or end before the story's expectations.
  const out = execFileSync('sh', ['-c', `${line} || case $? in 1|4) ;; *) exit 2 ;; esac`, kProgram], {
    cwd: kRoot, encoding: 'utf8', stdio: ['ignore', 'pipe', 'inherit'],
  });
  const shown = await page.locator('.digest').textContent();
  await page.keyboard.press('Escape');
  return {page: shown!, command: JSON.parse(out).digest};
}

// What axe finds fault with, each with its first place: wide and on a phone, in light colours and in dark.
// Without $ORDAIN_THOROUGH, each size gets one of the themes.
export async function barriers(page: Page): Promise<string[]> {
  const axe = createRequire(import.meta.url).resolve('axe-core/axe.min.js'), found: string[] = [];
  await page.evaluate(readFileSync(axe, 'utf8'));
  for (const {theme, ...viewport} of [{width: 390, height: 844, theme: 'dark'}, {width: 1440, height: 900, theme: 'light'}])
    for (const colours of process.env.ORDAIN_THOROUGH ? ['dark', 'light'] : [theme]) {
      await page.setViewportSize(viewport);
      await page.evaluate(to => void (document.documentElement.dataset.theme = to), colours);
      found.push(...await page.evaluate(async () => {
        const {violations} = await (window as never as {axe: typeof import('axe-core')}).axe.run();
        return violations.map(v => `${v.id}: ${v.nodes[0].html.slice(0, 200)} (${v.nodes[0].failureSummary})`);
      }));
    }
  return found;
}
