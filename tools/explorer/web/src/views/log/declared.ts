// The log that a protocol declares (sim/scenario/declared_log.h).
import type {NodeAt} from '../../core/protocol';
import type {Log, LogEntry} from '../../model/log';

// `firstTone` is the colour of term 0.
export function declaredLog({log}: NodeAt, firstTone = 0): Log {
  const slots = log?.slots ?? [], entries = new Map<number, LogEntry>();
  let compacted: number | undefined;
  for (const {index, label, phase, committed = false, term, votes = 0, quorum, id = '', compacted: isSnapshot} of slots) {
    if (isSnapshot) compacted = Number(index);
    else {
      entries.set(Number(index), {
        tone: Number(term) + firstTone, text: label, caption: phase, committed, id: JSON.stringify([label, id]),
        votes: quorum ? {counted: votes, needed: quorum} : undefined,
        says: () => [label, phase, quorum && `${votes} of ${quorum} votes for the next phase`].filter(Boolean).join(', '),
      });
    }
  }
  return {entries, compacted, omitted: log?.left_out ? Number(slots[0].index) - 1 : undefined};
}
