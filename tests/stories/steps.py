"""Moments of a run, and what the evaluator knows about one entry."""
import collections
import dataclasses
import math

from recording import ACTIONS

MAX_WAIT = 5 * 10**9
# The event that each fault leaves in the trace.
FAULTS = {'crash': 'crash', 'kill': 'crash', 'restart': 'start', 'pause': 'pause',
          'resume': 'resume', 'wipe': 'disk_fault', 'slow': 'slow', 'clock': 'clock',
          'partition': 'partition', 'cut': 'partition', 'heal': 'heal', 'hold': 'hold',
          'release': 'release', 'drop': 'link', 'delay': 'link', 'duplicate': 'link',
          'link': 'link'}
VERBS = [*ACTIONS, *FAULTS, 'restore', 'fire', 'cancel', 'end', 'never', 'expect', 'wait']
SOURCES = {'fact': 'fact', 'sent': 'send', 'received': 'deliver'}

# At least `count` events precede a moment, and no others if it is exact.
Moment = collections.namedtuple('Moment', 'time count exact', defaults=(0, False))
START, NEVER = Moment(0, 0, True), Moment(math.inf)
# `kind` is failed, missed (the entry cannot happen) or wrong (the trace breaks a rule).
Finding = collections.namedtuple('Finding', 'time line kind why')


class Tie(Exception):
    """The verdict depends on the order of independent events of one instant."""


def ns(text):
    number = text.rstrip('nms')
    return int(number) * {'ns': 1, 'ms': 10**6, 's': 10**9}[text[len(number):]]


def verb_of(entry):
    return next(verb for verb in VERBS if verb in entry)


def after(event, exact=False):
    return Moment(event['time_ns'], event['event'] + 1, exact)


def later(moment, delay):
    return Moment(moment.time + delay) if delay else moment


@dataclasses.dataclass
class Step:
    entry: dict
    line: int
    verb: str
    trigger: Moment = NEVER
    due: Moment = NEVER
    begin: Moment = NEVER
    end: Moment = NEVER
    window: Moment = NEVER  # from when an expect or never watches
    bound: Moment = NEVER  # when its name gets its servers
    servers: tuple = ()
    waits: tuple = ()  # the intervals in which it waits for its `when`, target or client
    identity: str = ''  # the same for equal expects
    required: tuple = ()  # the numbers of the events that an expect requires
    events: tuple = ()  # those that inject a fault
    links: frozenset = frozenset()  # the (sender, receiver) pairs of a network fault
    is_excused: bool = False
    is_moot: bool = False  # it is skipped, or it is required after an entry was skipped
    result: object = 'no response'
