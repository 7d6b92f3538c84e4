package io.qonnect.kb.name;

/**
 * Identifies and orders placement decisions, by leader epoch and then by sequence number. Commands, applied objects and
 * reports carry the stamp of the decision that caused them, so that outdated ones can be recognised.
 *
 * @param epoch number of the leader's term; grows with every term, at least 0
 * @param seq position within the term, gapless, at least 0
 */
public record Stamp(long epoch, long seq) implements Comparable<Stamp> {
    /** A stamp that is lower than the stamp of any decision. */
    public static final Stamp NONE = new Stamp(0, 0);

    public Stamp {
        if (epoch < 0 || seq < 0) {
            throw new IllegalArgumentException("stamp is (" + epoch + ", " + seq + "); both must be at least 0");
        }
    }

    /** Parses a stamp of the form {@code epoch.seq}, as written in annotations and tables. */
    public static Stamp parse(String text) {
        int dot = text.indexOf('.');
        if (dot < 1) {
            throw new IllegalArgumentException("stamp is \"" + text + "\"; it must be epoch.seq");
        }
        return new Stamp(Long.parseLong(text.substring(0, dot)), Long.parseLong(text.substring(dot + 1)));
    }

    public boolean isBelow(Stamp other) {
        return compareTo(other) < 0;
    }

    public boolean isAbove(Stamp other) {
        return compareTo(other) > 0;
    }

    @Override
    public int compareTo(Stamp other) {
        int byEpoch = Long.compare(epoch, other.epoch);
        return byEpoch != 0 ? byEpoch : Long.compare(seq, other.seq);
    }

    /** Returns the stamp as {@code epoch.seq}. */
    public String text() {
        return epoch + "." + seq;
    }
}
