// Shows the servers' states (state_samples.h) at the selected moment of a run's page, with a table for
// each kind of server.
import {add, byId, seconds} from './markup.js';
import {tableHtml} from './states/table.js';
import {programState} from './states/values.js';
/**
 * @typedef {import('./states/values.js').Json} Json
 * @typedef {{at: [number, number], next: number, changes: [number, boolean, (string | number[])[]][]}} Sample
 * @typedef {{up: boolean, text: string}} Server
 */

/** @type {{nodes: string[], samples: Sample[], of_programs?: boolean}} */
const {nodes, samples, of_programs: ofPrograms} = JSON.parse(byId('ordain-states').textContent);
/** @type {{event: number, subjects: RegExp[], steps: import('./run_lists.js').Item[]}} */
let selection;  // from selection.js
/** @type {Set<string>} */
const leading = new Set();

// What the protocols declare (state_layout.h). A server needs no layout.
/** @type {import('./states/rows.js').Layout[]} */
const LAYOUTS = JSON.parse(byId('ordain-layouts').textContent).map((/** @type {Json} */ layout) =>
  ({...layout, main: new RegExp(layout.main), routine: new RegExp(`(${layout.routine || '^'})$`)}));

// Keeps the digits of numbers that a double cannot hold.
/** @type {(text: string) => Json} */
const parse = text => JSON.parse(text.replace(/"(?:[^"\\]|\\.)*"|-?\d{16,}/g, word => (word[0] === '"' ? word : `"${word}"`)));

/** @type {Server[][]} */
const snapshots = [];
for (const {changes} of samples) {
  const servers = [...snapshots.at(-1) ?? []];
  for (const [node, up, delta] of changes) {
    const pieces = (servers[node]?.text ?? '').split(',');
    const parts = delta.flatMap(part => (typeof part === 'string' ? part : pieces.slice(part[0], part[0] + part[1])));
    servers[node] = {up, text: parts.join(',')};
  }
  snapshots.push(servers);
}

const section = byId('state'), tools = add(section, 'div', {className: 'bar'});
add(tools, 'h2', {textContent: 'State'});
const caption = add(tools, 'i'), toggle = add(tools, 'button', {textContent: 'All fields', ariaPressed: 'false'});
const box = add(section, 'div', {className: 'card', tabIndex: 0, role: 'group', ariaLabel: 'State'});
add(section, 'p', {className: 'key', textContent: '▶ marks what may bear on the violation, and a frame what this step changed. ' +
  'A server that is down shows its last state.' + (ofPrograms ? '' : ' Empty parts of a value are omitted.')});

function draw() {
  const {event: selectedEvent, subjects} = selection;
  const index = samples.findLastIndex(sample => sample.at[0] <= selectedEvent), {at, next} = samples[index];
  // A program's handler may go on after a sync, in a further sample. The last one fails there.
  const step = selection.steps.findLast(({to}, i, all) => to.event < next &&
    (to.event >= at[0] || (ofPrograms && (to.time === at[1] || i === all.length - 1))));
  const ends = [Math.min(step?.to.event ?? at[0], at[0]), at[0]];
  const previous = ends.map(end => samples.findIndex(sample => sample.next === end)).find(i => i >= 0) ?? index;
  caption.textContent = `at ${seconds(at[1])}s, after ` +
    (step ? `“${step.text.split(':')[0]}”` : `trace event ${next - 1}`) +
    (selectedEvent >= next && index < samples.length - 1 ? '; the page has no state for the selected moment' : '');
  const servers = nodes.map((name, node) => {
    const states = [index, previous, 0].map(i => parse(snapshots[i][node].text));
    if (ofPrograms) return {name, up: snapshots[index][node].up, states: states.map(programState), kind: ''};
    return {name, up: snapshots[index][node].up, states, kind: `${name.replace(/[^.]*$/, '')} ${Object.keys(states[0] ?? {})}`};
  });
  const known = servers.filter(server => server.states[0] !== null);
  box.replaceChildren();
  for (const kind of new Set([...known.filter(server => server.name === step?.node), ...known].map(server => server.kind))) {
    const group = known.filter(server => server.kind === kind), layout = LAYOUTS.find(({has}) => group[0].states[0]?.[has] !== undefined);
    const options = {leading, layout, subjects, isProgram: ofPrograms, choosesFields: true, showsAll: toggle.ariaPressed === 'true'};
    box.insertAdjacentHTML('beforeend', tableHtml(group, options));
  }
  for (const {name} of servers.filter(server => !known.includes(server))) {
    add(box, 'p', {className: 'note', textContent: `The state of ${name} is too large for this page.`});
  }
  if (!box.firstChild) add(box, 'p', {className: 'note', textContent: 'No field has changed since the start.'});
  // The lists below must not move when one of their lines is selected.
  box.style.height ||= `${Math.max(box.offsetHeight + 1, 100)}px`;
}

toggle.onclick = () => {
  toggle.ariaPressed = String(toggle.ariaPressed !== 'true');
  box.style.height = '';
  draw();
};
addEventListener('moment', event => {
  selection = /** @type {CustomEvent} */ (event).detail;
  draw();
});
