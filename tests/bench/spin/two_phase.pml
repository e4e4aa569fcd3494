/* Two-phase commit as in TLA+'s TwoPhase (Gray and Lamport, "Consensus on Transaction Commit",
 * 2006), for 8 or 9 managers. It has the states and transitions of tests/support/two_phase.h.
 *
 * Messages are a set that only grows, so each is a bit. Every action is one indivisible step, and
 * none is enabled if it would change nothing. One process makes all steps, because a process for
 * each manager would triple SPIN's state vector and slow it down. */
#ifndef N
#define N 8
#endif
#define ALL ((1 << N) - 1)

mtype = { working, prepared, committed, aborted };

mtype rm[N] = working;
mtype tm = working; /* its outcome also stands for the message Commit or Abort */
unsigned sent : N;  /* the messages Prepared */
unsigned heard : N; /* those that the transaction manager has received */
bit some_committed, some_aborted;

inline finish(i, outcome, flag) {
  rm[i] = outcome;
  flag = 1;
  assert(!(some_committed && some_aborted))
}

#define MANAGER(i) \
  :: d_step { rm[i] == working -> rm[i] = prepared; sent = sent | (1 << i) } \
  :: d_step { rm[i] == working -> finish(i, aborted, some_aborted) } \
  :: d_step { tm == committed && rm[i] != committed -> finish(i, committed, some_committed) } \
  :: d_step { tm == aborted && rm[i] != aborted -> finish(i, aborted, some_aborted) } \
  :: d_step { tm == working && (sent & ~heard & (1 << i)) -> heard = heard | (1 << i) }

active proctype TwoPhase() {
end:
  do
  :: d_step { tm == working && heard == ALL -> tm = committed }
  :: d_step { tm == working -> tm = aborted }
  MANAGER(0) MANAGER(1) MANAGER(2) MANAGER(3) MANAGER(4) MANAGER(5) MANAGER(6) MANAGER(7)
#if N == 9
  MANAGER(8)
#endif
  od
}
