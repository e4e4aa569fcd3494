// What is looked at as one file that opens from disk, as `ordain run --trace run.html` writes it.
import {readAddress, writePlace} from '../model/address';
import type {Explorer} from '../model/explorer.svelte';
import type {Inside, Library} from '../model/library';
import {save} from './save';

export async function savePage(explorer: Explorer, library: Library): Promise<void> {
  const {file, packed, scenario} = explorer.experiment.plan!, {name} = explorer.focus.run!.opened;
  const here = {...explorer.place, scenario: (file && !packed && library.path(file)) || '', text: undefined}; // no name: the command includes the text
  const inside: Inside = {
    scenarios: [{file: here.scenario, text: scenario}], open: readAddress(writePlace(here)).about.toString(),
  };
  await saveInside(name, library, inside);
}

export async function saveInside(name: string, library: Library, inside: Inside): Promise<void> {
  const page = library.isOneFile ? (document.documentElement.cloneNode(true) as HTMLElement) : await emptyPage();
  page.querySelector('#app')!.replaceChildren();
  page.querySelector('#ordain-inside')?.remove();
  const element = document.createElement('script');
  Object.assign(element, {id: 'ordain-inside', type: 'application/json'});
  element.textContent = JSON.stringify(inside).replaceAll('<', '\\u003c'); // or a text could end the element
  page.querySelector('head')!.append(element);
  save(`${name}.html`, new Blob(['<!doctype html>\n', page.outerHTML], {type: 'text/html'}));
}

async function emptyPage(): Promise<HTMLElement> {
  const answer = await fetch('run.html');
  if (!answer.ok) throw new Error(`the server lacks run.html: ${answer.status}`);
  return new DOMParser().parseFromString(await answer.text(), 'text/html').documentElement;
}
