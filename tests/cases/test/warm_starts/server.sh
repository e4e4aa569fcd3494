#!/bin/bash
# Logs a random number during the boot, and one from the kernel after it.
[ "$(<data/version)" = 7 ] && [ -L data/link ] && [ -x data/version ] || exit 1
echo "id $(<data/id)"
echo "boot $SRANDOM"
read -rt 1
echo "later $SRANDOM"
read -r
