// CodeMirror with what a scenario needs; loaded only when somebody edits one.
import {autocompletion, closeBrackets, closeBracketsKeymap, completionKeymap} from '@codemirror/autocomplete';
import {defaultKeymap, history, historyKeymap} from '@codemirror/commands';
import {json} from '@codemirror/lang-json';
import {bracketMatching, HighlightStyle, indentOnInput, syntaxHighlighting} from '@codemirror/language';
import {linter, lintGutter, lintKeymap} from '@codemirror/lint';
import {EditorView, drawSelection, hoverTooltip, keymap, lineNumbers} from '@codemirror/view';
import {tags} from '@lezer/highlight';
import type {Core} from '../../core/questions';
import {completeFrom, hintFrom, problemsFrom} from './language';
import {ScenarioSchema} from './schema';
import type {Schema} from '../../core/schema';

const kColours = HighlightStyle.define([
  {tag: tags.propertyName, color: 'var(--ink)', fontWeight: '600'},
  {tag: tags.string, color: 'var(--t2)'},
  {tag: [tags.number, tags.bool, tags.null], color: 'var(--t1)'},
]);
const kLook = EditorView.theme({
  '&': {height: '100%', fontSize: '13.5px', color: 'var(--ink)'},
  '&.cm-focused': {outline: 'none'},
  '.cm-content': {fontFamily: 'var(--mono)', caretColor: 'var(--ink)', padding: '12px 0'},
  '.cm-gutters': {background: 'var(--bg)', border: '0', color: 'var(--ink-3)'},
  '.cm-cursor': {borderLeftColor: 'var(--ink)'},
  '&.cm-focused .cm-selectionBackground, .cm-selectionBackground': {background: 'var(--line-2) !important'},
  '.cm-tooltip': {background: 'var(--surface)', border: '1px solid var(--line-2)', borderRadius: '8px', color: 'var(--ink)'},
  '.cm-tooltip p, .cm-tooltip .cm-completionInfo': {padding: '6px 10px', maxWidth: '44ch'},
  '.cm-tooltip-autocomplete ul li[aria-selected]': {background: 'var(--ink)', color: 'var(--bg)'},
  '.cm-diagnostic': {whiteSpace: 'pre-wrap', maxWidth: '70ch'},
  '.cm-diagnostic-error': {borderLeftColor: 'var(--fault)'},
});

export async function editScenario(
  parent: HTMLElement, doc: string, core: Core, {run, changed}: {run: () => void; changed: () => void},
): Promise<EditorView> {
  const schema = new ScenarioSchema((await core.ask({do: 'schema'})) as Schema);
  const ran = {key: 'Mod-Enter', run: () => (run(), true)};
  return new EditorView({parent, doc, extensions: [
    lineNumbers(), EditorView.lineWrapping, history(), drawSelection(), indentOnInput(), bracketMatching(), closeBrackets(), json(),
    syntaxHighlighting(kColours), kLook, EditorView.contentAttributes.of({'aria-label': 'Scenario JSON'}),
    autocompletion({override: [completeFrom(schema)], icons: false}), hoverTooltip(hintFrom(schema)),
    linter(problemsFrom(core), {delay: 300}), lintGutter(), EditorView.updateListener.of(update => update.docChanged && changed()),
    keymap.of([ran, ...closeBracketsKeymap, ...defaultKeymap, ...historyKeymap, ...completionKeymap, ...lintKeymap]),
  ]});
}
