// PBFT: colour is the view. Its log is a declared one, so the rest is that of the generic view.
import type {Json, NodeAt, TraceEvent} from '../../core/protocol';
import {keyName} from '../../model/key_names';
import type {Run} from '../../model/run';
import type {Family, Fields, LaneLook, MessageLook, NodeLook} from '../family';
import {genericFor} from '../generic';
import {declaredLog} from '../log/declared';
import {says} from '../raft/log';

const kFirstTone = 1; // of view 0
const toneOf = ({view}: Fields) => Number(view ?? -1) + kFirstTone;

// A user's protocol may replace the bundled one of this name.
const isReplica = ({state}: NodeAt) => ['role', 'view', 'last_executed', 'stable', 'waiting'].every(name => (state as Fields | null)?.[name] !== undefined);

function node({state}: NodeAt): NodeLook {
  const s = state as Fields, look = {tone: toneOf(s), label: `view ${s.view}`};
  if (s.role === 'changing_view') return {...look, shape: 'dashed', role: 'View change'};
  return s.role === 'primary' ? {...look, shape: 'full', role: 'Primary'} : {...look, shape: 'ring', role: 'Backup'};
}

function lane(fields: Fields): LaneLook {
  const tone = toneOf(fields), view = `view ${fields.view}`;
  if (fields.role === 'primary') return {shape: 'bar', tone, label: `primary, ${view}`, short: view};
  return {shape: fields.role === 'changing_view' ? 'dashed' : 'line', tone};
}

const requestText = (request?: Fields | null) => (request ? says(request.command as Fields).replace(/^(put|write) /, '') : 'no-op');

function message({type = '', payload}: TraceEvent): MessageLook {
  const p = (payload ?? {}) as Fields, tone = p.view === undefined ? undefined : toneOf(p);
  // A recording omits the body of a large message.
  const loud = (shape: MessageLook['shape'], text: string | undefined, content: string): MessageLook =>
    ({shape, text, tone, loud: true, legend: type, ...(payload ? {says: `${type} (${content})`, content} : {says: type})});
  switch (type) {
    case 'PrePrepare': return loud('cell', 'PP', `number ${p.sequence}: ${requestText(p.request as Fields | null)}`);
    case 'Prepare': return loud('hollow cell', 'P', `number ${p.sequence}`);
    case 'Commit': return loud('cell', 'C', `number ${p.sequence}`);
    case 'ViewChange': return loud('ask', '?', `view ${p.view}`);
    case 'NewView': return loud('cell', 'NV', `view ${p.view}`);
    case 'Request': return {...loud('square', undefined, requestText(p)), tone: 0};
    case 'Reply': return {shape: 'hollow square', tone: 0, loud: true, says: type};
    default: return {shape: type === 'Status' ? 'dot' : 'hollow dot', tone, loud: false, says: type};
  }
}

function facts({state}: NodeAt): [string, string][] {
  const {view, last_executed: executed, stable, waiting} = state as Fields;
  return [
    ['View', String(view)],
    ['Executed up to', `number ${executed}`],
    ['Stable checkpoint', String((stable as Fields).sequence)],
    ['Waiting requests', (waiting as Fields[]).map(requestText).join(', ') || 'none'],
  ];
}

// The store's keys are plain numbers.
function withNames(state: Fields): Fields {
  const store = state.store as Fields | null | undefined;
  if (!Array.isArray(store?.values)) return state;
  const named = (pair: Json) => (Array.isArray(pair) && typeof pair[0] === 'number' ? [keyName(pair[0]), pair[1]] : pair);
  return {...state, store: {...store, values: store.values.map(named)}};
}

// Real processes, and recordings of earlier releases, have no declared log.
export function pbftFor(run?: Run): Family {
  const generic = genericFor(run);
  return {
    ...generic, name: 'PBFT', protocols: ['pbft'], fields: ['role', 'view'], timer: 'view_change', lane, message, withNames,
    node: (of, at) => (isReplica(of) ? node : generic.node)(of, at),
    facts: (of, at) => (isReplica(of) ? facts : generic.facts)(of, at),
    log: generic.log && {of: server => declaredLog(server, kFirstTone), field: 'log'},
  };
}
