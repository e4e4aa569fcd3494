// The script of a result page. tools/cmake/embedded.cmake joins it with the modules that it imports.
import {setUpSearch} from './log_search.js';
import {add, byId} from './markup.js';
import {readLists, readRun} from './run_lists.js';
import {Selection} from './selection.js';
import {listMentions} from './subjects.js';

// The clipboard's own interface is not available in a sandbox or over plain HTTP.
for (const command of document.querySelectorAll('.command')) {
  const button = add(command, 'button', {textContent: 'Copy'});
  button.onclick = () => {
    getSelection().selectAllChildren(command.querySelector('code'));
    if (document.execCommand('copy')) button.textContent = 'Copied';
  };
}

const run = readRun();
if (run) {
  listMentions(run.subjects);
  const lists = readLists(), selection = new Selection(run, lists);
  setUpSearch(lists.log, () => selection.select());
  if (byId('steps')?.querySelector('.full')) {
    const button = add(byId('steps').previousElementSibling, 'button', {textContent: 'All details', ariaPressed: 'false'});
    button.onclick = () => {
      button.ariaPressed = String(byId('steps').classList.toggle('detailed'));
      selection.select();
    };
  }
  selection.select();
}
