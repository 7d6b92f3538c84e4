package io.qonnect.client.changes.dryrun;

import io.qonnect.client.status.component.SlotPlace;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.decision.Decision;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * How a change affects a component that runs at all sites: the counts, and the sites that are exceptions.
 *
 * @param before the sites that have a copy without the change
 * @param after the sites that would have one, without those that the change takes offline
 * @param exceptions one entry for each kind that has a site
 */
public record SiteChanges(int before, int after, List<Group> exceptions) {
    /** The change that sets a site apart from those that stay as they are. */
    public enum Kind {
        Starts("would get a copy"),
        Stops("would lose the copy"),
        Offline("would be offline, and not be replaced"),
        Waits("would match, but could not get a copy");

        private final String predicate;

        Kind(String predicate) {
            this.predicate = predicate;
        }
    }

    /**
     * The sites of one kind.
     *
     * @param clusters all of them, sorted
     * @param text a sentence that counts them and names the first few
     */
    public record Group(Kind kind, List<String> clusters, String text) {}

    /**
     * Compares the sites of a component in two decisions.
     *
     * @param lost the clusters that fall silent with the change
     */
    public static SiteChanges of(String component, @Nullable Decision without, Decision with, Set<String> lost) {
        Set<String> before = SlotPlace.sites(without, component);
        Set<String> after = SlotPlace.sites(with, component);
        List<String> offline = after.stream().filter(lost::contains).toList();
        List<String> waiting = with.pending().stream()
                .filter(pending -> pending.component().equals(component))
                .flatMap(pending -> Stream.ofNullable(pending.slot().site()))
                .filter(site -> !before.contains(site) && !after.contains(site))
                .sorted()
                .toList();
        List<Group> groups = Stream.of(
                        group(
                                Kind.Starts,
                                after.stream()
                                        .filter(site -> !before.contains(site))
                                        .toList()),
                        group(
                                Kind.Stops,
                                before.stream()
                                        .filter(site -> !after.contains(site))
                                        .toList()),
                        group(Kind.Offline, offline),
                        group(Kind.Waits, waiting))
                .filter(group -> !group.clusters().isEmpty())
                .toList();
        return new SiteChanges(before.size(), after.size() - offline.size(), groups);
    }

    /** Returns the change of a component that is deleted at these sites. */
    public static SiteChanges ending(List<String> sites) {
        return new SiteChanges(sites.size(), 0, sites.isEmpty() ? List.of() : List.of(group(Kind.Stops, sites)));
    }

    private static Group group(Kind kind, List<String> clusters) {
        return new Group(
                kind,
                clusters,
                DisplayFormatter.count(clusters.size(), "site") + " " + kind.predicate + ": "
                        + DisplayFormatter.firstNames(clusters) + ".");
    }

    /** Returns the sites of one kind. */
    public List<String> clusters(Kind kind) {
        return exceptions.stream()
                .filter(group -> group.kind() == kind)
                .flatMap(group -> group.clusters().stream())
                .toList();
    }
}
