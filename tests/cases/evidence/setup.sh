# shellcheck shell=bash

# app SUBCOMMAND MODE ARGUMENT...
app() { "$ORDAIN" "$1" "${@:3}" --cluster app.json --var "mode=$2"; }
