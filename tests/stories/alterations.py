"""Misreadings of an entry. The evaluator must notice when the program gets such a story instead."""
from steps import FAULTS, ns, verb_of


def reversed_link(entry):
    verb = verb_of(entry)
    link = entry[verb]
    if verb in ('drop', 'cut') and isinstance(link, dict):
        return {verb: {**link, 'from': link['to'], 'to': link['from']}}
    return {}


def moved_server(entry):
    if groups := entry.get('partition', {}).get('groups'):
        return {'partition': {'groups': [groups[0] + groups[1][:1], groups[1][1:]]}}
    return {}


def doubled_length(entry):
    has_length = verb_of(entry) in FAULTS and 'for' in entry
    return {'for': f'{2 * ns(entry["for"])}ns'} if has_length else {}


def state_on_any_server(entry):
    pattern = entry['expect'] if verb_of(entry) == 'expect' else {}
    if 'state' in pattern and (pattern.get('node') == 'all' or type(pattern.get('node')) is list):
        return {'expect': {'state': pattern['state']}}
    return {}


def first_choice(entry):
    has_choice = verb_of(entry) in ('get', 'propose') and type(entry.get('expect')) is dict
    return {'expect': entry['expect']['any'][0]} if has_choice else {}


ALTERATIONS = (reversed_link, moved_server, doubled_length, state_on_any_server, first_choice)


def altered(story, alteration):
    return {**story, 'events': [{**entry, **alteration(entry)} for entry in story['events']]}
