#!/bin/bash
set -e
mkdir data
install version data/version
ln -s version data/link
sleep 2
echo "$SRANDOM" >data/id
