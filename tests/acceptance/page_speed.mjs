// node page_speed.mjs ORDAIN: how quick the explorer's page is in Chromium, with the figures that are
// asked. A million events of seven nodes: what is seen first, and how long a key takes to show. Ten
// seconds of Raft: how long until a what-if is on the screen. An idle cluster: the cost of Next event.
import {spawn} from 'node:child_process';
import {existsSync} from 'node:fs';
import {createRequire} from 'node:module';

const require = createRequire(new URL('../../tools/explorer/web/package.json', import.meta.url));
const {chromium} = require('playwright-core');
const kLong = '#/run?scenario=raft/leader_crash.json&set=/nodes%3D7&set=/duration%3D2000s';
const kShort = '#/run?scenario=raft/leader_crash.json';
const kPatience = 120_000;

const server = spawn(process.argv[2], ['serve', 'scenarios', '--port', '0'], {stdio: ['ignore', 'pipe', 'inherit']});
const url = await new Promise(resolve => server.stdout.once('data', text => resolve(String(text).split(' ')[0])));
const executablePath = ['/usr/bin/chromium', '/usr/bin/chromium-headless-shell'].find(existsSync);
const browser = await chromium.launch({executablePath, args: ['--disable-gpu']});

async function open(hash, reducedMotion) {
  const page = await browser.newPage({viewport: {width: 1440, height: 900}, reducedMotion});
  page.setDefaultTimeout(kPatience);
  await page.goto(url + hash);
  await page.locator('.clock').waitFor();
  return page;
}

// From a key to the frame that shows what it did, as browsers measure it; the slowest of some.
async function slowestKey(page) {
  await page.evaluate(() => {
    window.keys = [];
    const watch = new PerformanceObserver(list => window.keys.push(...list.getEntries().map(entry => entry.duration)));
    watch.observe({type: 'event', durationThreshold: 16});
  });
  for (const key of 'l.l.lj,j,lll') {
    await page.keyboard.press(key);
    await page.waitForTimeout(300);
  }
  return page.evaluate(() => Math.max(16, ...window.keys));
}

// From the click to the changed run. Nobody else sees the page at work, so it takes the time itself.
async function whatIf(page) {
  if (!(await page.locator('#details').count())) await page.keyboard.press('i');
  await page.keyboard.press('l');
  await page.keyboard.press('n');
  await page.evaluate(() => {
    let start = 0;
    addEventListener('click', () => (start = performance.now()), {capture: true, once: true});
    window.took = new Promise(resolve => {
      new MutationObserver(() => {
        if (start && document.querySelector('.entries li')) requestAnimationFrame(() => resolve(performance.now() - start));
      }).observe(document.body, {childList: true, subtree: true});
    });
  });
  await page.getByRole('button', {name: 'Crash', exact: true}).click();
  return page.evaluate(() => window.took);
}

// Presses the keys one after another. Returns the ms until the page has drawn what the last one did.
function timeOfKeys(page, keys) {
  return page.evaluate(async all => {
    const start = performance.now();
    for (const key of all) {
      document.body.dispatchEvent(new KeyboardEvent('keydown', {key, bubbles: true}));
      do await new Promise(resolve => setTimeout(resolve));
      while (document.querySelector('main[aria-busy=true]'));
    }
    await new Promise(requestAnimationFrame);
    return performance.now() - start;
  }, keys);
}

// The median cost of a search that finds nothing, relative to that of skipping the time that it searched.
async function idleSearch(system) {
  const page = await open(`#/play?system=${system}`, 'reduce'), ratios = [];
  await timeOfKeys(page, 'ss');
  for (let i = 0; i < 5; ++i) {
    const search = await timeOfKeys(page, 'l');
    const [seconds] = /\d+/.exec(await page.getByText(/^Nothing new happens/).textContent());
    ratios.push(search / await timeOfKeys(page, 's'.repeat(Number(seconds))));
  }
  await page.close();
  return ratios.sort((a, b) => a - b)[2];
}

let missed = 0;
function figure(what, ms, most) {
  console.log(`${what}: ${Math.round(ms)} ms (asked: ${most})`);
  if (ms > most) ++missed;
}

try {
  const long = await open(kLong);
  const paints = await long.evaluate(() => performance.getEntriesByType('paint').map(paint => paint.startTime));
  figure('a million events: first paint', Math.max(...paints), 1_000);
  figure('a million events: a key, the slowest of twelve', await slowestKey(long), 50);
  await long.close();
  const short = await open(kShort);
  await whatIf(short); // the first one compiles what it needs
  await short.keyboard.press('Escape');
  await short.reload();
  await short.locator('.clock').waitFor();
  figure('ten seconds of Raft: a what-if', await whatIf(short), 100);
  for (const system of ['raft', 'multi_paxos', 'mapreduce']) {
    const ratio = await idleSearch(system);
    console.log(`idle ${system}: Next event costs ${ratio.toFixed(2)} times as much as advancing the clock (asked: 2)`);
    if (ratio > 2) ++missed;
  }
} finally {
  await browser.close();
  server.kill();
}
process.exit(missed > 0 ? 1 : 0);
