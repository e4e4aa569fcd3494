// Finds what a violation is about, such as a key or a slot, in the texts of a run's page.
import {add, cut} from './markup.js';
import {itemsOf} from './run_lists.js';
/**
 * @typedef {Record<string, string>} Subject
 */

// Returns the name that a subject (evidence_subjects.h) has in sentences and tables, such as "t28",
// "index 5" or "partition 0 of stage 1". Only a plain number needs the name of its field.
/** @type {(subject: Subject) => string} */
function nameOf(subject) {
  if (subject.task) return `${subject.kind ?? ''} task ${subject.task}`.trim();
  return Object.entries(subject).map(([field, value]) => (/^\d+$/.test(value) ? `${field} ${value}` : value)).join(' of ');
}

/** @type {(subject: Subject) => RegExp} */
export function patternOf(subject) {
  const name = nameOf(subject).replace(/[\\^$.*+?()[\]{}|]/g, '\\$&').replace(' ', '[ =]');
  return new RegExp(`(?<!\\w)${subject.key ? name.replace(/^k(?=\d)/, '(k|key[ =])') : name}(?!\\w)`);
}

// In a long run, the few lines about the violation's transaction, key or slot are hard to find.
/** @type {(subjects: Subject[]) => void} */
export function listMentions(subjects) {
  const LONG_LOG = 150, MOST = 20, log = itemsOf('log');
  const subject = subjects.find(({txn, key, slot}) => txn ?? key ?? slot);
  if (!subject || log.length < LONG_LOG) return;
  const pattern = patternOf(subject);
  const matches = log.filter(item => pattern.test(item.text)).reverse();
  const distinct = [...new Map(matches.map(item => [`${item.node} ${item.peer} ${item.outcome} ${item.text}`, item])).values()];
  if (distinct.length === 0) return;
  const card = Object.assign(document.createElement('section'), {className: 'card mentions'});
  document.querySelector('.panes').before(card);
  add(card, 'h2', {textContent: `The log's last lines about ${nameOf(subject)}, without repetitions`});
  add(card, 'ol', {id: 'mentions', className: 'moments', tabIndex: 0})
    .append(...distinct.sort((a, b) => a.to.event - b.to.event).slice(-MOST).map(item => item.row.cloneNode(true)));
  for (const {firstChild: text} of card.querySelectorAll('p')) text.textContent = `${cut(text.textContent, 120)} `;
}
