// node firefox.mjs ORDAIN: in Debian's firefox-esr, plays a playground, opens its link as another reader, and
// finishes the first lesson. The other tests of the page use Chromium.
import assert from 'node:assert/strict';
import {spawn} from 'node:child_process';
import {once} from 'node:events';
import {createRequire} from 'node:module';

const {firefox} = createRequire(new URL('../../tools/explorer/web/package.json', import.meta.url))('playwright-core');
const kPatience = 120_000;
const complaints = [];
let browser, page;

const button = name => page.getByRole('button', {name, exact: true}).first();
const link = name => page.getByRole('link', {name, exact: true});
const correct = () => page.getByRole('status').getByText('Correct.', {exact: true});

async function open(url) {
  page = await browser.newPage({viewport: {width: 1280, height: 720}});
  page.setDefaultTimeout(kPatience);
  page.on('pageerror', error => complaints.push(String(error)));
  await page.goto(url);
}
async function press(...names) {
  for (const name of names) {
    await button(name).click();
    await page.locator('[aria-busy=true]').waitFor({state: 'detached'});
  }
}
async function digest() {
  await press('Details');
  await page.getByText('Share and export').click();
  return page.locator('.digest').textContent();
}

async function playAndShare(url) {
  await open(url);
  await link('Play Raft').click();
  await press('Put x = 1', '+1 s');
  await page.getByText(/^c1 receives the reply/).waitFor();
  await press(/^n5, /, 'Crash', '+1 s');
  const played = await digest();
  await page.evaluate('delete Navigator.prototype.clipboard'); // the page then shows the link
  await press('Copy link');
  await open(await page.getByRole('textbox', {name: 'The link'}).inputValue());
  assert.equal(await digest(), played);
  await button(/^Remove: Crash n5/).waitFor();
}

async function finishLesson(url) {
  await open(url);
  await link('Start lesson 1').click();
  await press('Next', 'Next');
  await page.getByRole('radio', {name: 'One', exact: true}).check();
  await press('Check');
  await correct().waitFor();
  await press('Next', 'Next');
  await page.getByText('0.129 s', {exact: true}).first().waitFor();
  await press('Next', 'Step', 'Step', 'Step', /^Check this step \(0\.161/);
  await correct().waitFor();
  await press('Next', /^n1/, 'Crash', 'Check');
  await correct().waitFor();
  await press('Next');
  await link('Open the playground').click();
  await page.getByRole('region', {name: 'Challenge'}).waitFor();
  await press(/^n1, /, 'Isolate', /^n1, /, 'Send', '+1 s', /^Heal/, '+1 s');
  await page.getByRole('heading', {name: 'Solved'}).waitFor();
  await link('Back to the lesson').click();
  await page.getByText('4 of 4 answers correct').waitFor();
  await link('Ordain').click();
  await link('Start lesson 2').waitFor();
}

const server = spawn(process.argv[2], ['serve', 'scenarios', '--port', '0'], {stdio: ['ignore', 'pipe', 'inherit']});
try {
  const [url] = /http:\S+/.exec(await once(server.stdout, 'data'));
  // This channel speaks WebDriver BiDi, which needs no patched browser.
  browser = await firefox.launch({channel: 'moz-firefox', executablePath: '/usr/bin/firefox-esr', firefoxUserPrefs: {'ui.prefersReducedMotion': 1}});
  await playAndShare(url);
  await finishLesson(url);
  assert.deepEqual(complaints, []);
  console.log(`Firefox ${browser.version()}`);
} finally {
  await browser?.close();
  server.kill();
}
