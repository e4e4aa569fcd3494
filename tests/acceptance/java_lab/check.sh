#!/usr/bin/env bash
# Usage: check.sh PROGRAM. Grades this folder's lab alone, for a class and with Gradescope's
# scripts. Needs root and Debian's default-jdk-headless.
set -euo pipefail
ordain=$(realpath "$1") lab=$(dirname "$(realpath "$0")") work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
holds() { python3 -c "import json, sys; r = json.load(sys.stdin); assert $1, r"; }

mkdir -p class auto/submission
python3 -m zipfile -c class/ann.zip "$lab/Node.java"
sed 's/System.currentTimeMillis()/0/' "$lab/Node.java" >class/bob.java
echo ')' >class/cy.java
(umask 077 && echo "the course secret" >secret)

"$ordain" grade "$lab" --format json | holds 'r["score"] == 5'
{ "$ordain" grade "$lab" --class class --no-shrink --format json || (($? == 4)); } |
  holds '[s["score"] for s in r["submissions"]] == [5, 0, 0]'
(cd grades/bob && javac ./*.java && "$ordain" replay feedback/1-*.json --lenient -q --bin java -- -cp . Node)

"$ordain" lab package "$lab" --secret-file secret --quiet
python3 -m zipfile -e autograder.zip auto/source
cp "$lab/Node.java" auto/submission
chmod -R u+x auto/source/ordain
grep -q '^packages=default-jdk-headless ' auto/source/settings
AUTOGRADER_ROOT=$work/auto bash auto/source/run_autograder
holds 'r["score"] == 5' <auto/results/results.json
echo "a solution gets 5 of 5 points in all three ways; a bug and a syntax error get 0"
