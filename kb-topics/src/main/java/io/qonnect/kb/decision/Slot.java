package io.qonnect.kb.decision;

import java.util.Comparator;
import org.jspecify.annotations.Nullable;

/**
 * One of the places that a component fills. A component without {@code spread} has only its first slot. A numbered
 * slot moves from cluster to cluster, and has two copies meanwhile. A site is the slot of one cluster, and never moves.
 *
 * @param id null for the first slot, {@code 2} and up for further numbered slots, and {@code @} with the cluster's name
 *     for a site. Records store this value in their field {@code slot}
 */
public record Slot(String component, @Nullable String id) implements Comparable<Slot> {
    private static final String SITE = "@";

    private static final Comparator<Slot> ORDER = Comparator.comparing(Slot::component)
            .thenComparing(Slot::id, Comparator.nullsFirst(Comparator.naturalOrder()));

    public static Slot first(String component) {
        return new Slot(component, null);
    }

    /** Returns a numbered slot. Numbers begin at 1. */
    public static Slot numbered(String component, int number) {
        return new Slot(component, number == 1 ? null : Integer.toString(number));
    }

    public static Slot site(String component, String cluster) {
        return new Slot(component, SITE + cluster);
    }

    public boolean isFirst() {
        return id == null;
    }

    public boolean isSite() {
        return id != null && id.startsWith(SITE);
    }

    /** Returns the cluster of a site; null = the slot is numbered. */
    public @Nullable String site() {
        return id != null && isSite() ? id.substring(SITE.length()) : null;
    }

    /** Returns the slot of another component that has the same number or site. */
    public Slot of(String other) {
        return new Slot(other, id);
    }

    /** Returns the key of the slot in a decision's maps. For the first slot, that is the name of the component. */
    public String key() {
        return id == null ? component : component + "#" + id;
    }

    @Override
    public int compareTo(Slot other) {
        return ORDER.compare(this, other);
    }
}
