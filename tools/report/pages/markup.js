// Makes the elements and the markup of a page.
/**
 * @typedef {HTMLElementTagNameMap} Tags
 */

/** @type {(id: string) => HTMLElement} */
export const byId = id => document.getElementById(id);

/** @type {<K extends keyof Tags>(parent: Element, tag: K, properties?: Partial<Tags[K]>) => Tags[K]} */
export const add = (parent, tag, properties) => parent.appendChild(Object.assign(document.createElement(tag), properties));

/** @type {(text: string) => string} */
export const escaped = text => text.replace(/[&<>"]/g, character => `&#${character.charCodeAt(0)};`);

/** @type {(text: string, most: number) => string} */
export const cut = (text, most) => (text.length > most ? `${text.slice(0, most - 1)}…` : text);

/** @type {(ns: number) => string} */
export const seconds = ns => (Math.floor(ns / 1e6) / 1e3).toFixed(3);
