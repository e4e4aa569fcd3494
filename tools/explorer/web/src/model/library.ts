// The scenarios that this page knows: those that came inside it (one file that somebody was sent), else
// the folder `scenarios/` beside it, with an `index.json` that lists them.
import {toStrictJson} from './scenario_json';

export interface Entry {
  file: string; // "raft/leader_crash.json"
  name: string;
  about: string;
  protocol: string;
  expects?: 'violation' | 'undecided'; // absent: that all holds
}
// What a campaign has found, and `ordain fuzz` saved: a scenario that fails.
export interface Finding {
  file: string; // "findings:swarm-vote_once-8fe9d6f7b398d8f5.json", as text() takes it
  name: string; // of the scenario that it was found in
  property: string;
  saved_ms: number; // since 1970
  reason?: string; // of a shrunk one, as are the numbers of what it takes
  faults?: number;
  operations?: number;
}
const kFindings = 'findings:', kSaved = 'saved:'; // these files lie outside the served folder
const kOutside = new RegExp(`^(${kFindings}|${kSaved})`);
const kBundled = 'raft/leader_crash.json'; // by which the bundled scenarios are recognized

// What a page carries inside, as JSON in <script type="application/json" id="ordain-inside">.
export interface Inside {
  scenarios: {file: string; text: string}[];
  index?: Entry[]; // of the scenarios, if lessons and documents are among the files
  start?: string; // the address that it opens at, if that is no run
  open?: string | {scenario: string; seed?: string}; // what it shows first, as an address says it
}

export interface FileVersion {
  file: string;
  text: string;
  version: string;
}

// The user's program, which the server's command line has named.
export interface OwnProgram {
  title: string;
  playground: string; // a scenario's text, or ""
  options: string; // that name it in a command: " --bin node.py"; "" if they are unknown
}

export class Library {
  program?: OwnProgram | null;
  entries: Entry[] = [];
  serves = false; // `ordain serve` on this machine: it saves scenarios, and has long work done
  private folder?: string | null; // as a command names it: "course/"; null if bundled. Only the server's owner knows it
  savesElsewhere = false; // in the server's working directory, because the served folder is not the user's

  private constructor(private readonly inside: Inside | null) {}

  static async load(): Promise<Library> {
    const element = document.getElementById('ordain-inside');
    const out = new Library(element && (JSON.parse(element.textContent!) as Inside));
    if (out.inside?.start && !location.hash) history.replaceState(null, '', out.inside.start);
    await out.look();
    return out;
  }
  private async look(): Promise<void> {
    if (this.inside) return void (this.entries = this.inside.index ?? this.inside.scenarios.map(s => entryOf(s.file, s.text)));
    const answer = await fetch('scenarios/index.json').catch(() => null);
    if (answer?.ok) this.entries = (await answer.json()) as Entry[];
    this.serves = !!answer?.headers.has('Ordain-Serves');
    if (!this.serves) return;
    const read = (file: string) => fetch(file).then(reply => (reply.ok ? reply.json() : undefined));
    const [folder, program, saved] = await Promise.all(['folder.json', 'program.json', 'saved/index.json'].map(read));
    Object.assign(this, {folder, program, savesElsewhere: !!saved});
    for (const entry of (saved ?? []) as Entry[]) this.entries.push({...entry, file: kSaved + entry.file});
  }

  // The newest first. Only this server's own machine sees them.
  async findings(): Promise<Finding[]> {
    if (!this.serves) return [];
    const all = (await (await fetch('findings/index.json')).json()) as Finding[];
    return all.map(one => ({...one, file: kFindings + one.file}));
  }
  get first(): URLSearchParams | undefined {
    return this.inside?.open ? new URLSearchParams(this.inside.open) : undefined;
  }
  // The scenario of a page that has no other.
  get onlyRun(): {file: string; text: string} | undefined {
    return this.inside?.open && !this.inside.index ? this.inside.scenarios[0] : undefined;
  }
  get isOneFile(): boolean {
    return this.inside !== null;
  }
  async text(file: string): Promise<string> {
    return (await this.read(file)).text;
  }
  async read(file: string): Promise<FileVersion> {
    const inside = this.inside?.scenarios.find(s => s.file === file);
    if (inside) return {...inside, version: ''};
    const answer = this.inside ? null : await fetch(placeOf(file));
    if (answer?.status === 422) throw await answer.json(); // not text, or too large
    if (!answer?.ok) throw {error: `file "${file}" not found`};
    return {file, text: await answer.text(), version: answer.headers.get('ETag') ?? ''};
  }
  // As a data URL, which is also its text inside a page. A missing image has none.
  async image(file: string): Promise<string | undefined> {
    if (this.inside) return this.inside.scenarios.find(s => s.file === file)?.text;
    const answer = await fetch(placeOf(file)).catch(() => null), reader = new FileReader();
    if (!answer?.ok) return undefined;
    reader.readAsDataURL(await answer.blob());
    return new Promise(done => (reader.onloadend = () => done(reader.result as string)));
  }
  // The name under which the editor offers to save a file, and the file that a name stands for.
  nameToSave(file: string): string {
    const name = file.replace(kOutside, '');
    return this.savesElsewhere && !file.startsWith(kSaved) ? name.split('/').at(-1)! : name;
  }
  fileToSave(name: string): string {
    return this.savesElsewhere ? kSaved + name : name;
  }
  // Replaces only that version of the file. Returns what the file holds then, which is another text if it has changed.
  async save(file: string, text: string, version?: string): Promise<FileVersion> {
    const answer = await fetch(placeOf(file), {method: 'PUT', headers: version ? {'If-Match': version} : {'If-None-Match': '*'}, body: text})
      .catch(cause => Promise.reject(new Error('the server does not answer; Download keeps your text', {cause})));
    if (answer.status === 412) return this.read(file).catch(async () => Promise.reject(await answer.json()));
    if (!answer.ok) throw await answer.json();
    await this.look();
    return {file, text, version: answer.headers.get('ETag')!};
  }
  // The file as a command names it, if the reader has it. The program finds the bundled ones anywhere.
  path(file: string): string | undefined {
    if (file.startsWith(kFindings)) return `ordain-failures/${file.slice(kFindings.length)}`;
    if (file.startsWith(kSaved)) return file.slice(kSaved.length);
    if (this.inside && !this.inside.index) return file; // one run, whose file is named by its path
    if (typeof this.folder === 'string') return this.folder + file;
    return this.entries.some(entry => entry.file === kBundled) ? file.replace(/\.json$/, '') : undefined;
  }
}

const placeOf = (file: string) =>
  (kOutside.test(file) ? file.replace(':', '/') : `scenarios/${file}`)
    .split('/').map(encodeURIComponent).join('/');

export function entryOf(file: string, text: string): Entry {
  const {name = file, about = '', protocol = '', expect} = JSON.parse(toStrictJson(text));
  const expects = expect?.violates ? 'violation' : expect?.verdict === 'pass' ? undefined : expect?.verdict;
  return {file, name, about, protocol, expects};
}
