export interface Line {
  text: string;
  only?: 'file' | 'editor'; // absent: both have it
}

// Returns the lines of both texts in order. After a mismatch it skips to the nearer match, which is
// not always the shortest difference.
export function difference(file: string, editor: string): Line[] {
  const a = file.split('\n'), b = editor.split('\n'), out: Line[] = [];
  const distance = (lines: string[], text: string, from: number) => (lines.indexOf(text, from) + 1 || Infinity) - from;
  for (let i = 0, j = 0; i < a.length || j < b.length;) {
    if (a[i] === b[j]) out.push({text: (++j, a[i++])});
    else if (i < a.length && distance(a, b[j], i) <= distance(b, a[i], j)) out.push({text: a[i++], only: 'file'});
    else out.push({text: b[j++], only: 'editor'});
  }
  return out;
}
