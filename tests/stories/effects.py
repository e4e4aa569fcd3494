"""Rule 2: an action or fault happens as written, as soon as it can, or the run is undecided."""
import collections
import itertools
import math

from faults import NETWORK_FAULTS, end_of, links_between
from patterns import Patterns
from recording import listed, words_of
from steps import FAULTS, NEVER, MAX_WAIT, Finding, after, ns

# Whether an entry can happen. UNKNOWN: the trace does not show it, as for an armed timer.
NO, LATER, UNKNOWN, YES = range(4)


class Effects(Patterns):
    def __init__(self, run):
        super().__init__(run)
        self.paired = set()  # the events that belong to an entry

    def note(self, step, time, kind, why):
        if time <= self.run.end:
            self.findings.append(Finding(time, step.line, kind, why))
        return NEVER

    def unmet(self, step, moment, why):
        """Rule 4. Returns the end of an entry whose expectation is not met."""
        is_required = step.entry.get('required') and not step.is_moot
        if is_required or not self.run.story.get('disturbed'):
            return self.note(step, moment.time, 'failed', why)
        step.is_excused = True
        return moment

    def begins(self, step, due, event, target, client=lambda count: YES):
        """Checks that `event` is the entry's first opportunity. The functions take event counts."""
        def ability(count):
            return min(target(count), client(count))

        run, limit = self.run, due.time + MAX_WAIT
        time = event['time_ns'] if event else math.inf
        first = max(due.count, run.count_before(due.time))
        settled = run.count_before(due.time + 1)
        if event and (time, event['event']) < due[:2]:
            self.note(step, time, 'wrong', 'a later beginning')
            return False
        if time > due.time:
            instants = sorted({due.time, *run.times[settled:run.count_before(min(time, limit))]})
            if step.begin == NEVER:
                step.waits += ((due.time, time),)
            for instant in instants:
                last = run.count_before(instant + 1)
                able = [ability(n) for n in range(first if instant == due.time else last, last + 1)]
                if able == [YES] and instant > due.time:  # any event of the instant may wake it
                    able = [ability(n) for n in range(run.count_before(instant), last + 1)]
                # The event of a recurring entry may belong to its next occurrence.
                is_skipped = not event or ('every' in step.entry and able[-1] == YES)
                if (NO in able and is_skipped) or able[-1] == NO:
                    self.note(step, instant, 'missed', 'target')
                    return False
                if able[-1] == YES:
                    self.note(step, instant, 'wrong', 'an earlier beginning')
                    return False
        if time > limit or ability(event['event']) < UNKNOWN:
            self.note(step, min(time, limit), 'missed', 'target')
            return False
        step.begin = min(step.begin, after(event, exact=True))
        return True

    def choices(self, target, verb, count):
        """Whether the target can be hit after `count` events, and the sets that it may mean."""
        world, servers = self.run.worlds[count], set(self.run.servers)
        nodes = {event['node'] for event in self.run.kinds['start']}
        fit = {'crash': nodes - world.down | world.killed, 'kill': nodes - world.down,
               'restart': world.down, 'wipe': world.down, 'resume': world.paused,
               'pause': nodes - world.down - world.paused}.get(verb, nodes)
        able, fixed, open_roles = YES, set(), []
        for word in listed(target):
            members = self.members(word, world)
            if word in self.names and (not members or self.names[word].bound.count > count):
                able = min(able, LATER)
            elif word in ('any', 'follower'):
                pool = servers if word == 'any' else servers - {world.leader}
                open_roles.append(pool & fit if word == 'any' or world.had_leader else ())
            elif word in ('all', 'crashed', 'paused', 'leader'):
                fixed |= members & fit
                able = min(able, YES if members & fit else NO if members else LATER)
            else:
                fixed |= members
                able = min(able, YES if members <= fit else NO)
        sets = [fixed | set(chosen) for chosen in itertools.product(*open_roles)
                if len(fixed | set(chosen)) == len(fixed) + len(chosen)]
        return min(able, YES if sets else LATER), sets

    def inject(self, step, due):
        verb, target = step.verb, step.entry[step.verb]
        if verb == 'wipe' and self.run.story.get('disturbed'):
            step.is_moot, step.begin = True, due._replace(exact=False)
            return due
        if verb == 'end':
            return self.end_fault(step, due)
        if verb not in FAULTS or '#' in str(target):
            return self.intervene(step, due)
        kinds = ('hold', 'link') if verb == 'hold' else (FAULTS[verb],)
        events = [e for kind in kinds for e in self.run.kinds[kind]
                  if e.get('name') == step.entry['name'] and e['event'] not in self.paired
                  and (kind != 'slow' or 'speed_ppm' in e)]
        events = [e for e in events if e['time_ns'] == events[0]['time_ns']]
        step.events = events = events[:1] if FAULTS[verb] == 'link' else events
        self.paired |= {event['event'] for event in events}
        if isinstance(target, dict):
            target = target.get('target', target.get('isolate', target))
        if target == 'reporter':
            target = self.run.events[step.trigger.count - 1]['node']
        on_links = isinstance(target, dict) or verb in ('heal', 'release', 'cut')

        def ability(count):
            if not isinstance(target, dict):
                return self.choices(target, verb, count)[0]
            sides = target.get('groups') or [target[k] for k in ('from', 'to') if k in target]
            found = [self.choices(side, verb, count) for side in sides]
            able = min((able for able, _ in found), default=YES)
            overlap = able == YES and len(found) == 2 and found[0][1][0] & found[1][1][0]
            return NO if overlap else able

        if not self.begins(step, due, events[0] if events else None, ability):
            return NEVER
        hit = {node for event in events for node in event.get('side', [event.get('node')])}
        if not on_links and hit not in self.choices(target, verb, events[0]['event'])[1]:
            return self.note(step, events[0]['time_ns'], 'wrong', 'other targets')
        if FAULTS[verb] in NETWORK_FAULTS and not self.has_its_links(step, target, hit):
            return self.note(step, events[0]['time_ns'], 'wrong', 'other links')
        if 'unsent_to' in step.entry and not any(
                (e['cause'], e['time_ns']) == ('sender_down', step.begin.time)
                for e in self.run.kinds['drop']):
            return self.note(step, step.begin.time, 'missed', 'target')
        step.servers, step.bound = sorted(hit - {None}), after(events[0])
        return after(events[-1])

    def has_its_links(self, step, target, hit):
        """Sets the fault's links, and compares them with as much as its event shows."""
        event = step.events[0]
        is_one_way = isinstance(target, dict) and 'groups' not in target
        if is_one_way:
            sides = [target['from'], target.get('to', 'all')]
        elif 'isolate' in step.entry[step.verb]:
            sides = [list(hit), list(set(self.run.servers) - hit)]
        else:
            sides = target if step.verb == 'cut' else target['groups']
        sides = [self.members(side, self.run.worlds[event['event']]) for side in sides]
        step.links = links_between(sides, is_one_way)
        if event['kind'] == 'link':
            return event['node'] in sides[0]
        shown = event.get('sides') or [event['side'], event['to']]
        return step.links == links_between(shown, 'to' in event)

    def announcement(self, step, words):
        event = next((e for e in self.run.kinds['log']
                      if e['verb'] == step.verb and not e['ends'] and e['event'] not in self.paired
                      and words in (None, e['words'])), None)
        if event:
            self.paired.add(event['event'])
        return event

    def end_fault(self, step, due):
        run, fault = self.run, self.names[step.entry['end']]

        def ability(count):
            if fault.begin == NEVER or count < fault.begin.count:
                return LATER
            lasting = [not end or end['event'] >= count for end in ends]
            return YES if all(lasting) else UNKNOWN if any(lasting) else NO

        ends = [end_of(run, start) for start in fault.events]
        event = self.announcement(step, None)
        if not self.begins(step, due, event, ability):
            return NEVER
        overlaps = any('killed' in crash for crash in run.kinds['crash'])
        if not overlaps and not all(end and end['time_ns'] <= event['time_ns'] for end in ends):
            return self.note(step, event['time_ns'], 'wrong', 'an effect')
        return after(event)

    def intervene(self, step, due):
        run, verb, subject = self.run, step.verb, step.entry[step.verb]
        if '#' in subject:
            sender, receiver, number = subject.replace('>', '#').split('#')
            marks = run.messages.get((sender, receiver, int(number)), [])
            effect = {'kind': verb, 'n': int(number)}
        else:
            effect = {'kind': {'fire': 'timer', 'cancel': 'log'}.get(
                verb, 'heal' if isinstance(subject, list) else 'slow')}

        def ability(count):
            world = run.worlds[count]
            if verb == 'cancel':
                return YES if subject in world.busy else LATER
            if verb == 'fire':
                return UNKNOWN if self.members(step.entry['node'], world) - world.down else LATER
            if verb == 'restore':
                return UNKNOWN if isinstance(subject, list) else (
                    YES if subject in world.slow else LATER)
            past = [e['kind'] for e in marks if e['event'] < count]
            return YES if past == ['send'] else UNKNOWN if past else LATER

        event = self.announcement(step, None)
        if not self.begins(step, due, event, ability):
            return NEVER
        world = run.worlds[event['event']]
        if verb == 'fire' and run.following(event, time_ns=event['time_ns'], kind='deliver',
                                            node=event['node']):
            return after(event)  # that message may have reset the timer
        if not run.following(event, time_ns=event['time_ns'], **effect) and not world.paused:
            return self.note(step, event['time_ns'], 'wrong', 'an effect')
        return after(event)

    def act(self, step, due):
        run, entry, verb = self.run, step.entry, step.verb
        on_servers = verb in ('join', 'leave', 'transfer', 'vote_no')
        target = entry[verb] if on_servers else entry.get('to', [])

        def ability(count):
            able, sets = self.choices(target, verb, count)
            absent = run.worlds[count].down | run.worlds[count].paused
            return UNKNOWN if verb == 'vote_no' and able == YES and sets[0] & absent else able

        def client(count):
            absent = run.worlds[count].busy | run.worlds[count].down
            if 'client' in entry:
                return LATER if entry['client'] in absent else YES
            return UNKNOWN if absent - set(run.servers) else YES

        words = None if on_servers or verb in ('move', 'submit') else words_of([verb, entry[verb]])
        first = self.announcement(step, words)
        if not self.begins(step, due, first, ability, client):
            return NEVER
        node, limit = first['node'], first['time_ns'] + ns(entry.get('timeout', '5s'))
        if 'to' in entry and verb != 'move':
            sets = self.choices(target, verb, first['event'])[1]
            request = run.following(first, 'send', node=node)
            # A client may crash while a slow disk defers its request.
            if not request and len(sets) == 1 and run.following(first, 'crash', node=node):
                request = {'peer': min(sets[0])}
            step.servers, step.bound = [request['peer']], after(first)
            if set(step.servers) not in sets:
                return self.note(step, first['time_ns'], 'wrong', 'other targets')
        for stop in (run.following(first, 'crash', node=node),
                     run.following(first, 'log', node=node, verb='cancel')):
            limit = min(limit, stop['time_ns'] if stop else limit)
        last = run.following(first, 'log', node=node, verb=verb, ends=True)
        if not last or last['time_ns'] > limit:
            return self.note(step, limit, 'wrong', 'an earlier end')
        step.result = self.result(step, first, last, limit)
        if step.result != 'no response' and not step.servers:
            step.servers, step.bound = [run.events[last['step']].get('peer')], after(last)
        if 'expect' in entry and not self.is_expected(step, lambda key: set()):
            if not self.is_expected(step, lambda key: self.written(key, last)):
                return self.unmet(step, after(last), 'result')
            step.is_excused = True
        return after(last)

    def result(self, step, first, last, limit):
        run, verb = self.run, step.verb
        reply = run.events[last['step']]
        if verb == 'vote_no':
            return 'ok'
        if last['time_ns'] == limit and (reply['kind'], reply['node'], reply['time_ns']) != (
                'deliver', first['node'], limit):
            return 'no response'
        if verb == 'submit':
            text = step.entry['text']
            return ({'count': len(text)} if run.story['protocol'] == 'rdd'
                    else dict(collections.Counter(' '.join(text).split())))
        if verb == 'propose':
            return reply['payload']['value']
        if verb not in ('put', 'get', 'cas', 'transaction'):
            return 'ok' if reply.get('payload', {}).get('status', 'done') == 'done' else 'failed'
        done = run.following(run.invocation(first), 'operation', node=first['node'])
        if done['phase'] != 'ok':
            return ('no response' if done['phase'] != 'failed'
                    else 'aborted' if verb == 'transaction' else 'failed')
        reads = [part['value'] if part['has_value'] else None
                 for part in done.get('transaction', []) if part['kind'] == 'read']
        if verb == 'transaction':
            return dict(zip(step.entry[verb].get('read', []), reads))
        siblings = [e['fields']['value'] for e in run.events[last['step']:last['event']]
                    if e.get('fact') == 'found']
        return (reads or siblings or [done['value']]) if verb == 'get' else 'ok'
