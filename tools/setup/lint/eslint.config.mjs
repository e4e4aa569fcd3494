// ESLint's recommended rules for JavaScript, TypeScript and Svelte.
import js from '@eslint/js';
import svelte from 'eslint-plugin-svelte';
import globals from 'globals';
import ts from 'typescript-eslint';

// Debian 12's Node 18 runs the explorer's tests, and lacks these methods of arrays.
const newerMethods = ['toSorted', 'toReversed', 'toSpliced'].map(property =>
  ({property, message: 'Node 18 lacks it; copy the array, and change the copy.'}));

export default [
  js.configs.recommended,
  ...ts.configs.recommended,
  ...svelte.configs.recommended,
  {languageOptions: {globals: {...globals.browser, ...globals.node}}},
  {rules: {'no-restricted-properties': ['error', ...newerMethods]}},
  {files: ['**/*.svelte', '**/*.svelte.ts'], languageOptions: {parserOptions: {parser: ts.parser}}},
];
