// Filters the merged log by words, node and kind.
import {add, byId} from './markup.js';
import {visible} from './selection.js';

/** @type {(log: import('./run_lists.js').Item[], changed: () => void) => void} */
export function setUpSearch(log, changed) {
  const tools = byId('log').previousElementSibling;
  const found = add(tools, 'i', {role: 'status'});
  const search = add(tools, 'input', {type: 'search', placeholder: 'Search', ariaLabel: 'Search the log'});
  const menus = /** @type {const} */ (['node', 'kind']).map(name => {
    const menu = add(tools, 'select', {name, ariaLabel: name});
    const values = [...new Set(log.map(item => item[name]))].filter(Boolean).sort();
    menu.append(new Option(`All ${name}s`, ''), ...values.map(value => new Option(value)));
    return {name, menu};
  });
  byId('log').style.setProperty('--name', `${Math.max(0, ...log.map(item => item.node.length))}ch`);
  tools.addEventListener('input', () => {
    const words = search.value.toLowerCase().split(' ');
    for (const item of log) {
      const text = item.row.textContent.toLowerCase();
      item.row.hidden = !words.every(word => text.includes(word)) ||
        menus.some(({name, menu}) => menu.value && item[name] !== menu.value);
    }
    found.textContent = `${visible(log).length} of ${log.length}`;
    changed();
  });
  addEventListener('keydown', event => {
    if (event.key !== '/' || event.target === search) return;
    event.preventDefault();
    search.focus();
  });
}
