// A lesson that is being read: where its reader is, and what was answered. The run beside the text is
// always at the current part's moment, and every grade comes from the core.
import type {AskGrade, Failed, Grade, Lesson, LessonPlace} from '../core/protocol';
import type {Core} from '../core/questions';
import {change} from './changes';
import {asFailed, type Plan} from './experiment.svelte';
import type {Explorer} from './explorer.svelte';
import {type Attempt, type Attempts, type LessonState, limitOf, renumbered, startOf} from './lesson_attempts';
import {isAllowed} from './lesson_fields';
import type {Library} from './library';
import {rememberWork} from './progress';
import {resolve} from './shelf';

type Texts = Pick<AskGrade, 'lesson' | 'paths' | 'scenarios'>;
export interface Result {
  grade?: Grade;
  failed?: Failed; // what was answered cannot even be run
}

export async function loadTexts(library: Library, file: string, core: Core): Promise<Texts> {
  const lesson = await library.text(file), {paths} = await core.ask({do: 'outline', lesson});
  return {lesson, paths, scenarios: await Promise.all(paths.map(path => library.text(resolve(path, folderOf(file)))))};
}

export class Reading {
  part = $state(0);
  reached = $state(0); // the furthest part that was opened
  attempts = $state.raw<Attempts>({});
  results = $state<{[part: number]: Result | undefined}>({});
  busy = $state(false); // a question is being decided
  moving = $state(true); // the run is on its way to the current part
  loading = $state(false); // the explorer still has the run of another part
  touched = $state(false); // the reader has done more than open a link
  isOwn = $state(false); // the answers are the reader's, and are saved; otherwise they came with a link
  presenting = $state(false);
  teaching = $state(false);

  private constructor(
    readonly file: string, readonly lesson: Lesson, readonly texts: Texts, readonly explorer: Explorer,
  ) {}

  static async open(state: LessonState, library: Library, explorer: Explorer, isOwn = false): Promise<Reading> {
    const {file} = state, {core} = explorer.experiment, texts = await loadTexts(library, file, core);
    const out = new Reading(file, await core.ask({do: 'lesson', ...texts}), texts, explorer);
    await out.restore(state);
    if (isOwn) out.claim();
    return out;
  }

  get current() {
    return this.lesson.parts[this.part];
  }
  get isChallenge(): boolean {
    return this.current.question?.kind === 'challenge';
  }
  get folder(): string {
    return folderOf(this.file);
  }
  get settings(): string[] {
    return this.attempts[this.part]?.settings ?? [];
  }
  get state(): LessonState {
    const {file, part, linkOf, presenting} = this, attempts = {...this.attempts, ...this.submitted}, {focus, player, live} = this.explorer;
    const elsewhere = !this.moving && !player.playing && !live && focus.step !== this.home.step;
    return {file, part: linkOf(part), attempts: renumbered(attempts, linkOf), presenting, step: elsewhere ? focus.step : undefined};
  }
  get questions(): number[] {
    return this.lesson.parts.flatMap((part, i) => (part.question ? [i] : []));
  }
  // A prediction is closed by any answer, and an exercise only by a correct one.
  isOpen(part: number): boolean {
    const {question} = this.lesson.parts[part];
    if (question?.kind === 'predict') return this.attempts[part]?.answer === undefined;
    return !!question && !this.results[part]?.grade?.right;
  }
  // The last part that the contents list: later titles may give an open question away.
  get lastShown(): number {
    if (this.teaching) return this.lesson.parts.length - 1;
    return Math.min(this.reached, this.questions.find(i => i >= this.part && this.isOpen(i)) ?? Infinity);
  }
  get hidesFuture(): boolean {
    const asksAboutIt = (i: number) => ['predict', 'spot'].includes(this.lesson.parts[i].question!.kind);
    return !this.teaching && this.questions.some(i => i >= this.part && this.isOpen(i) && asksAboutIt(i));
  }
  // Where the lesson's own run waits for a prediction.
  get limit(): Partial<LessonPlace> | undefined {
    if (this.teaching || this.busy || this.moving || this.explorer.live || this.explorer.experiment.plan!.changes.length) return undefined;
    return limitOf(this.lesson, this.part, i => this.isOpen(i));
  }

  // Goes to a part: the next one is played up to, any other is jumped to.
  async show(wanted: number, step?: number): Promise<void> {
    const to = Math.max(0, Math.min(this.lesson.parts.length - 1, wanted)), next = to === this.part + 1;
    const {focus, player, zoom} = this.explorer, mine = ++this.moves;
    this.loading ||= this.lesson.parts[to].run !== this.current.run;
    Object.assign(this, {part: to, reached: Math.max(this.reached, to), moving: true, touched: true});
    this.save({});
    const fresh = await this.stage();
    if (mine !== this.moves) return;
    const {home} = this, time = home.time_ns ?? focus.run!.timeOf(home.step);
    if (step !== undefined && step <= focus.run!.lastStep) await focus.toStep(step);
    else if (this.isChallenge) await focus.toTime(focus.run!.end);
    else if (this.settings.length) await focus.toTime(Math.max(time, this.lastChange));
    else if (next && !fresh && !this.loading && time > focus.time) await player.playTo(home.step, time);
    else await this.jump(home);
    if (mine !== this.moves) return;
    zoom.leadUpTo(focus.time);
    this.moving = this.loading = false;
  }
  async jump({step = 0, time_ns}: Partial<LessonPlace>): Promise<void> {
    const {focus, player} = this.explorer;
    await player.stop();
    await focus.show(step, time_ns ?? focus.run!.timeOf(step));
  }

  // Plays on until the question is decided, and only then says who was right.
  async predict(option: number): Promise<void> {
    const {part, current} = this, attempt = {settings: [], answer: option};
    await this.decide(attempt, async () => {
      const result = await this.grade(part, attempt);
      if (part === this.part) {
        this.attempts = {...this.attempts, [part]: undefined}; // the run plays without the reader's changes
        await this.show(part);
        await this.explorer.player.playTo(current.end.step, current.end.time_ns);
        this.explorer.zoom.leadUpTo(this.explorer.focus.time);
      }
      this.record(part, attempt, result);
    });
  }
  // Checks the current step, or the reader's changes.
  async check(): Promise<void> {
    const {part, settings} = this, {kind} = this.current.question!, {focus} = this.explorer, {time} = focus;
    const attempt = {settings, answer: kind === 'spot' ? focus.step : 1};
    await this.decide(attempt, async () => {
      const result = await this.grade(part, attempt);
      if (this.attempts[part]?.settings.join() !== settings.join() && settings.length) return; // changed meanwhile
      if (kind === 'fix' && part === this.part && (await this.stage())) await focus.toTime(time);
      this.record(part, attempt, result);
    });
  }
  // Keeps the reader's changes for the current part. An earlier grade does not apply to them.
  draft(settings: string[]): void {
    const kept = this.current.question?.kind === 'predict';
    this.record(this.part, {settings, answer: kept ? this.attempts[this.part]?.answer : undefined},
      kept ? this.results[this.part] : undefined);
  }
  // Takes note of a run that the reader has changed in the diagram.
  adopt(plan: Plan): void {
    const settings = plan.changes.map(c => c.setting), key = this.keyOf(settings);
    if (this.own.delete(plan) || key === this.staged) return;
    this.staged = key;
    this.draft(settings);
  }
  async again(): Promise<void> {
    this.record(this.part, undefined);
    await this.show(this.part);
  }
  async startOver(): Promise<void> {
    const attempts = Object.fromEntries(this.lesson.parts.map((_, i) => [i, undefined])); // which replace saved ones
    Object.assign(this, {attempts, results: {}, reached: 0});
    this.save(attempts);
    await this.show(0);
  }
  // Makes the shown answers the reader's own.
  claim(): void {
    this.isOwn = true;
    this.save(this.attempts);
  }

  private submitted = $state.raw<Attempts>({}); // the answer that is being decided
  private readonly linkOf = (part: number) => this.lesson.links.indexOf(part);
  private moves = 0;
  private staged = ''; // the run and settings that were asked for last
  private readonly own = new WeakSet<Plan>(); // that the lesson has opened, and not the reader, who may return to one with Undo

  private get lastChange(): number {
    return Math.max(...this.settings.map(s => (change(s).time ?? 0) + 1), ...this.explorer.experiment.story.map(line => line.at_ns ?? 0));
  }
  private get home(): {step: number; time_ns?: number} {
    const {current, part} = this;
    return current.question?.kind === 'predict' && !this.isOpen(part) ? current.end : startOf(current);
  }
  private async restore({part, attempts: linked, step, presenting}: LessonState): Promise<void> {
    const {links, parts} = this.lesson, attempts = (this.attempts = renumbered(linked, link => links[link]));
    // A link may be older than a question's options, or than a part's run.
    for (const i of this.questions)
      if (parts[i].question!.kind === 'predict' && (attempts[i]?.answer ?? 0) > parts[i].question!.options.length) attempts[i]!.answer = undefined;
    for (const i of this.questions)
      if (attempts[i]?.answer !== undefined) this.results[i] = await this.grade(i, attempts[i]);
    await this.show(part === undefined ? 0 : links[part] ?? Infinity, step);
    Object.assign(this, {presenting, reached: Math.max(this.part, ...Object.keys(attempts).map(Number)), touched: false});
  }
  private record(part: number, attempt: Attempt | undefined, result?: Result): void {
    this.attempts = {...this.attempts, [part]: attempt};
    this.results[part] = result;
    this.touched = true;
    if (part in this.submitted) this.submitted = {};
    this.save({[part]: attempt});
  }
  private save(changed: Attempts): void {
    if (!this.isOwn) return;
    const {file, part, linkOf, lesson: {parts}} = this;
    const left = [...parts.keys()].filter(i => this.isOpen(i) || (i === parts.length - 1 && i > this.reached));
    rememberWork({file, part: linkOf(part), attempts: renumbered(changed, linkOf)}, left.map(linkOf), [part + 1, parts.length]);
  }
  private keyOf(settings: string[]): string {
    return JSON.stringify([this.current.run, this.isChallenge, settings]);
  }
  // Opens the current part's run with the reader's changes, or without them if they cannot be run.
  // Says whether another run was open before.
  private async stage(): Promise<boolean> {
    const {explorer, settings} = this, {scenario, seed} = this.lesson.runs[this.current.run], key = this.keyOf(settings);
    const isShown = !explorer.pending && explorer.focus.run === explorer.experiment.run && !explorer.experiment.until;
    if (this.staged === key && !explorer.live && isShown) return false;
    this.staged = key;
    // eslint-disable-next-line svelte/prefer-svelte-reactivity -- replaced whole, never changed
    Object.assign(explorer, {lanes: new Map(), cuts: []});
    for (const changes of [settings.map(change), []]) {
      const plan = {scenario: this.isChallenge ? scenario : asScenario(scenario), seed, changes};
      this.own.add(plan);
      if ((await explorer.open(plan, 0)) || this.staged !== key || !changes.length) break;
    }
    return true;
  }
  private async grade(part: number, {answer, settings: all}: Attempt): Promise<Result> {
    const {kind, may} = this.lesson.parts[part].question!;
    // The spotted step counts in the lesson's own run, and a fix counts without injected faults.
    if (kind === 'spot' && all.length) return {failed: {error: 'Undo your changes first: this question is about the unchanged run'}};
    const settings = kind === 'fix' ? all.filter(setting => isAllowed(setting, may)) : all;
    try {
      return {grade: await this.explorer.experiment.core.ask({do: 'grade', ...this.texts, part, option: answer, step: answer, settings})};
    } catch (error) {
      return {failed: asFailed(error)};
    }
  }
  private async decide(attempt: Attempt, how: () => Promise<void>): Promise<void> {
    if (this.busy) return;
    this.busy = true;
    this.save((this.submitted = {[this.part]: attempt}));
    try {
      await how();
    } finally {
      this.busy = false;
      this.submitted = {};
    }
  }
}

// A lesson's steps count in a run to the scenario's end, which a playground has only with this key.
function asScenario(text: string): string {
  return 'playground' in JSON.parse(text) && !('continuation' in JSON.parse(text)) ? text.replace('{', '{"continuation": {},') : text;
}
const folderOf = (file: string) => file.slice(0, file.lastIndexOf('/') + 1);
