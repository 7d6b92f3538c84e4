#!/bin/sh
# Answers one request, after its transaction has been committed:
#   /cgi-bin/notes/write?ID   adds a note
#   /cgi-bin/notes/grow?MB    adds random bytes
#   /cgi-bin/notes/rows       lists the notes
#   /cgi-bin/notes/check      checks the integrity of the database, and says "ok"
#   /cgi-bin/notes/ready      says "ok" if the database can be read
answer() {
  printf 'HTTP/1.0 %s\r\nContent-Type: text/plain\r\nContent-Length: %s\r\n\r\n%s' "$1" "${#2}" "$2"
  exit
}
number=${QUERY_STRING:-0}
case $number in *[!0-9]*) answer '400 Bad Request' 'The query must be a number.' ;; esac
case ${PATH_INFO:-} in
  /write) sql="INSERT OR IGNORE INTO notes VALUES ($number)" ;;
  /grow) sql="INSERT INTO ballast SELECT randomblob(10000) FROM generate_series(1, $number * 100)" ;;
  /rows) sql='SELECT id FROM notes ORDER BY id' ;;
  /check) sql='PRAGMA integrity_check' ;;
  /ready) sql="SELECT 'ok' FROM sqlite_schema WHERE name = 'notes'" ;;
  *) answer '404 Not Found' 'There is no such request.' ;;
esac
result=$(sqlite3 -bail -init /dev/null -cmd '.timeout 10000' "$DATABASE" "$sql" 2>&1) || answer '500 Internal Server Error' "$result"
answer '200 OK' "$result"
