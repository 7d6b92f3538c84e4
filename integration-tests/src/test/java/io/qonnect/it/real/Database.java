package io.qonnect.it.real;

import java.io.IOException;
import java.util.Set;

/** A database that keeps numbered rows, and runs in a pod with the label {@code app=db}. Addresses are those of pods. */
interface Database {
    /** A connection over which rows are written one by one. */
    interface Writer extends AutoCloseable {
        /** Returns when the database has acknowledged the commit of a row. */
        void write(long id) throws IOException;

        @Override
        default void close() {}
    }

    /** Returns the manifests as a YAML list. */
    String manifests();

    int writesPerSecond();

    /** Adds random bytes, and prepares the database for rows if it is new. */
    void grow(String address, int megabytes) throws IOException;

    Writer connect(String address) throws IOException;

    /** Returns the ids of all rows; none if the database is new. */
    Set<Long> rows(String address) throws IOException;

    /** Asserts that the database's own check finds no damage. */
    void assertSound(String address) throws IOException;
}
