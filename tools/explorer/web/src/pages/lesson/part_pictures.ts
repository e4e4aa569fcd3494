// Chooses the pictures beside a lesson's part.
import type {LessonPart} from '../../core/protocol';
import type {NamedPicture} from '../../ui/named_picture';

// Returns the pictures that the part names. The message diagram replaces one that the run lacks.
export function namedPictures(show: LessonPart['show'], all: NamedPicture[]): NamedPicture[] {
  const ofKind = (kind: string) => all.filter(picture => picture.kind === kind);
  const find = (word: string) => (word === 'summary' ? ofKind('state')[1] : ofKind(word)[0]);
  return [...new Set(show.map(word => find(word) ?? find('messages')))];
}

// Returns what each frame offers: its own picture, and in the last frame also all that have none.
export function framesOf(named: NamedPicture[], all: NamedPicture[]): NamedPicture[][] {
  const others = all.filter(picture => !named.includes(picture));
  return named.map((picture, i) => (i === named.length - 1 ? [picture, ...others] : [picture]));
}
