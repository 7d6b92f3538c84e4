#!/bin/sh
# An HTTP server that keeps notes in SQLite; notes-request.sh answers its requests.
set -eu
trap 'exit 0' TERM
sqlite3 "$DATABASE" 'CREATE TABLE IF NOT EXISTS notes (id INTEGER PRIMARY KEY); CREATE TABLE IF NOT EXISTS ballast (bytes BLOB)'
httpd -f -p "$PORT" -h /www &
wait $!
