# An image with PostgreSQL and busybox.
image: postgres:15
# The class of the database's volume. Empty: the cluster's default.
storageClass: ""
# The version of the schema, which the migration records and the web server shows.
schema: 1
migration: CREATE TABLE IF NOT EXISTS notes (id bigint PRIMARY KEY)
