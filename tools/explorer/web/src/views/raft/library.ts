// The view of a Raft library behind <ordain/adapter.h>. Its servers' states have Raft's fields. Its
// messages are its own and get generic badges, except those of the bundled adapter.
import type {Run} from '../../model/run';
import type {Family} from '../family';
import {genericFor} from '../generic';
import {raft} from '.';

export const isRaftLibrary = (run: Run): boolean => run.opened.words.includes('raft_library_started');

export function raftLibraryFor(run: Run): Family {
  const {message} = run.opened.protocol === 'libraft' ? raft : genericFor(run);
  return {...raft, message, step: undefined, timer: undefined};
}
