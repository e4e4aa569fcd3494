// Every question to the core, with its answer.
import type {PlayAnswers, PlayRequest} from './play_protocol';
import type {
  AskAt, AskCatalogue, AskChanges, AskEvents, AskGrade, AskHistory, AskLesson, AskOutline, AskSchema, AskSearch, AskStory,
  AskValidate, AskWhy, At, Catalogue, Changes, Columns, Events, Grade, History, Json, Lesson, Open, Opened, Outline,
  Searched, Story, Validated, Why,
} from './protocol';

export type Question =
  | Open | AskStory | AskEvents | AskAt | AskChanges | AskHistory | AskCatalogue | AskValidate | AskSchema
  | AskSearch | AskWhy | AskOutline | AskLesson | AskGrade | PlayRequest;

// ---- what answers which question; a question that cannot be answered throws `Failed` ----
export interface Answers extends PlayAnswers {
  open: Opened;
  story: Story;
  events: Events;
  at: At;
  changes: Changes;
  history: History;
  catalogue: Catalogue;
  validate: Validated;
  schema: Json;
  search: Searched;
  why: Why;
  outline: Outline;
  lesson: Lesson;
  grade: Grade;
}
export type Answer<Q extends Question> = Answers[Q['do']];

// One worker with one open run. Questions are answered in the order in which they are asked.
export interface Core {
  ask<Q extends Question>(question: Q): Promise<Answer<Q>>;
  columns(first: number, last: number): Promise<Columns>; // both included
  close(): void; // also ends a run that would never end
}
