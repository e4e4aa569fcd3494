// The comparisons, by the `view` of their address: "#/compare?view=ring".
export const kComparisons = [
  {view: 'commit', tab: '2PC and 3PC', title: '2PC beside 3PC', idea: 'Choose a fault, and see how both protocols handle it.'},
  {view: 'ring', tab: 'Hashing', title: 'The ring beside hash mod N', idea: 'Add and remove servers, and see which keys move.'},
  {view: 'points', tab: 'Linearizability', title: 'Linearization points', idea: 'Move the points until every read fits, if it can.'},
] as const;

// What a comparison gets from its page: the address's parameters, and a way to change some.
export interface ComparisonProps {
  state: URLSearchParams;
  set: (changed: {[key: string]: string | undefined}) => void;
}

export function oneOf<T extends string>(state: URLSearchParams, key: string, options: readonly T[]): T {
  return options.find(option => option === state.get(key)) ?? options[0];
}
