import sys

from ordain_common import HttpStore

HttpStore(sys.argv[1:], read="GET /{key}", write="PUT /{key}/{value}", keys=1).run()
