// Which sentence leads at a step, and how two stories differ.
import type {Moment} from '../core/protocol';
import type {Family} from './family';
import {beginsWithStoryWord} from './key_names';
import type {Run} from './run';

export interface Leading {
  text: string;
  why?: string;
  time: number;
  violated?: string; // "Violated: Leader completeness"
}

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

// While playing, the many small moments do not lead: they would flicker.
export function leading(run: Run, family: Family, step: number, playing: boolean): Leading {
  const now = last(run.story, m => m.step <= step && (m.weight > 1 || (!playing && m.step === step)));
  // Of several violations in one step, the first is the main one.
  const latest = last(run.opened.violations, v => v.step <= step);
  const broken = run.opened.violations.find(v => v.step === latest?.step);
  if (broken && (!now || now.step <= broken.step)) {
    const said = family.broken?.(broken) ?? {text: sentence(broken.reason), why: sentence(broken.about)};
    return {...said, time: broken.time_ns, violated: violated(broken.property)};
  }
  // The run's last step may have no event, and then the player stops before it.
  const verdict = step >= run.lastStep ? last(run.story, m => m.kind === 'verdict') : undefined;
  const own = family.says?.(run, step);
  if (own) {
    const why = verdict ? `${own.why ? `${prose(own.why)} ` : ''}${sentence(verdict.text)}` : own.why;
    return {...own, why, time: run.timeOf(step)};
  }
  // The description of a recording may say what is wrong with it, such as a lab's limit that it exceeds.
  if (verdict) return {text: sentence(verdict.text), why: run.opened.recording && run.opened.about, time: verdict.time_ns};
  if (!now) return {text: title(run.opened.name), why: run.opened.about, time: 0};
  const phase = last(run.story, m => m.kind === 'phase' && m.step === now.step && m !== now);
  return {text: sentence(now.text), why: phase ? sentence(phase.text) : now.why, time: now.time_ns};
}

function last<T extends {step: number}>(items: T[], fits: (item: T) => boolean): T | undefined {
  return items.findLast(fits);
}

// The first turn of the story that is another one now. What the reader did is no difference.
export function firstDifference(before: Moment[], now: Moment[], done: number[]): {was?: Moment; is?: Moment} {
  const kFaults = new Set(['crash', 'start', 'pause', 'resume', 'partition', 'heal']);
  const own = (m: Moment) => kFaults.has(m.kind) && done.some(time => Math.abs(m.time_ns - time) < 1000);
  // A weight depends on the whole run, so the common past is found without weights.
  const a = before, b = now.filter(m => !own(m));
  let i = 0;
  while (i < a.length && i < b.length && a[i].text === b[i].text) ++i;
  const changed = done.length ? Math.min(...done) : 0;
  // Only events of one kind are a pair, and an event that both runs have is no difference.
  const only = (these: Moment[], others: Moment[]) => {
    const texts = new Set(others.slice(i).map(m => m.text));
    return these.slice(i).filter(m => m.weight > 1 && m.time_ns >= changed && !texts.has(m.text));
  };
  const [was] = only(a, b);
  return {was, is: only(b, a).find(m => !was || (m.kind === was.kind && m.fact === was.fact))};
}
