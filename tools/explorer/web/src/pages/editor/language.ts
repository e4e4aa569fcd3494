// Completion, hints and errors for a scenario, from its schema and from the core.
import type {Completion, CompletionContext, CompletionResult} from '@codemirror/autocomplete';
import {syntaxTree} from '@codemirror/language';
import type {Diagnostic} from '@codemirror/lint';
import type {EditorState} from '@codemirror/state';
import type {EditorView, Tooltip} from '@codemirror/view';
import type {Core} from '../../core/questions';
import {offsetOf} from './places';
import type {ScenarioSchema} from './schema';

type SyntaxNode = ReturnType<ReturnType<typeof syntaxTree>['resolveInner']>;

const unquote = (text: string) => text.replace(/^"|"$/g, '');
const nameOf = (state: EditorState, property: SyntaxNode) => {
  const name = property.getChild('PropertyName');
  return name ? unquote(state.sliceDoc(name.from, name.to)) : '';
};
const protocolOf = (state: EditorState) => /"protocol"\s*:\s*"(\w+)"/.exec(state.doc.toString())?.[1] ?? '';

// The keys that lead to a node; "*" is an element of a list.
function pathTo(state: EditorState, node: SyntaxNode): string[] {
  const path: string[] = [];
  for (let child = node, parent = node.parent; parent; [child, parent] = [parent, parent.parent]) {
    if (child.name === 'Property') path.unshift(nameOf(state, child));
    if (parent.name === 'Array') path.unshift('*');
  }
  return path;
}

export function completeFrom(schema: ScenarioSchema) {
  return (context: CompletionContext): CompletionResult | null => {
    const {state, pos, explicit} = context, word = context.matchBefore(/"?[\w$.-]*/);
    const node = syntaxTree(state).resolveInner(pos, -1);
    if (!explicit && (!word || word.from === word.to)) return null;
    const object = node.name === 'Object' ? node : node.name === 'PropertyName' ? node.parent!.parent! : null;
    const at = (path: string[]) => schema.at(path, protocolOf(state));
    const options = object
      ? keysOf(at, pathTo(state, object), object.getChildren('Property').map(p => nameOf(state, p)))
      : valuesOf(at(pathTo(state, node.name === 'Property' ? node.firstChild! : node)));
    const to = pos + Number(state.sliceDoc(pos, pos + 1) === '"'); // the closing quote, set by itself
    return options.length ? {from: word?.from ?? pos, to, options, validFor: /^"?[\w$.-]*"?$/} : null;
  };
}
function keysOf(at: (path: string[]) => ReturnType<ScenarioSchema['at']>, path: string[], present: string[]): Completion[] {
  const all = new Set(at(path).flatMap(s => Object.keys(s.properties ?? {})));
  const about = (key: string) => at([...path, key]).find(s => s.description)?.description;
  return [...all].filter(key => !present.includes(key))
    .map(key => ({label: `"${key}"`, apply: `"${key}": `, info: about(key), type: 'property'}));
}
function valuesOf(schemas: ReturnType<ScenarioSchema['at']>): Completion[] {
  const values = schemas.flatMap(s => [
    ...(s.enum ?? []), ...(s.const === undefined ? [] : [s.const]), ...(s.type === 'boolean' ? [true, false] : []),
    ...(s.default === undefined || s.default === '' ? [] : [s.default]),
  ]);
  return [...new Set(values.map(value => JSON.stringify(value)))].map(label => ({label, type: 'constant'}));
}

export function hintFrom(schema: ScenarioSchema) {
  return ({state}: EditorView, pos: number): Tooltip | null => {
    const node = syntaxTree(state).resolveInner(pos, 1);
    if (node.name !== 'PropertyName') return null;
    const said = schema.at(pathTo(state, node), protocolOf(state)).find(s => s.description);
    if (!said) return null;
    const text = said.description + (said.default === undefined || said.default === '' ? '' : ` (default: ${JSON.stringify(said.default)})`);
    return {pos: node.from, end: node.to, above: true, create: () => ({dom: Object.assign(document.createElement('p'), {textContent: text})})};
  };
}

// The core's own judgement, each with its place: "3:35: /network/loss".
export function problemsFrom(core: Core) {
  return async ({state}: EditorView): Promise<Diagnostic[]> => {
    const {problems} = await core.ask({do: 'validate', scenario: state.doc.toString()});
    return problems.map(({place, message, allowed, suggestion}) => {
      const from = offsetOf(state.doc, place) ?? 0, row = state.doc.lineAt(from);
      const to = Math.max(from, Math.min(row.to, syntaxTree(state).resolveInner(from, 1).to));
      return {from, to, severity: 'error', message: [message, suggestion, allowed].filter(Boolean).join('\n')};
    });
  };
}
