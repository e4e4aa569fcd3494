// Words as they stand in the page's sentences.
import {beginsWithStoryWord} from './key_names';

// "leader_completeness", "ac1_agreement"
export const title = (name: string) =>
  sentence(name.replace(/^(ac\d)_(.*)/, '$2 ($1)').replaceAll('_', ' ').replace(/\b[a-z]+\d+\b/g, word => word.toUpperCase()));
export const violated = (property: string) => `Violated: ${title(property)}`;
// Names of nodes, such as "n3", and the user's keys and values stay as they are.
export const sentence = (text: string) => (beginsWithStoryWord(text) ? text : text.replace(/^[a-z](?!\w*\d)/, c => c.toUpperCase()));
// Makes "learned B" of the label "Learned B".
export const inSentence = (label = '') => label.replace(/^[A-Z](?![A-Z])/, c => c.toLowerCase());

// As it stands on the page: whole, and with no line that begins with a number that belongs to its word.
export const prose = (text: string) => `${together(text)}${/[.!?:]$/.test(text) ? '' : '.'}`;
export const together = (text: string) => text.replace(/(?<=[a-z]) (?=\d+\b)/g, '\u00a0');
