"""The part of node.py that the cases break."""


def echo(text):
    return text
