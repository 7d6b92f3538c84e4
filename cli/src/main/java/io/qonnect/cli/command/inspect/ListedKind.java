package io.qonnect.cli.command.inspect;

import io.qonnect.cli.command.options.ApplicationName;
import io.qonnect.cli.command.options.NamespaceOption;
import io.qonnect.cli.command.options.SelectionOptions;
import io.qonnect.cli.page.ResourceListing;
import io.qonnect.client.status.ClusterStatus;
import io.qonnect.client.store.ApplicationLookup;
import io.qonnect.client.store.FederationView;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.DnsLabel;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A listing, with the way in which names, namespaces and labels select its items.
 *
 * @param <T> type of the items
 * @param noun what one item is called
 * @param application returns the application to which an item belongs; null = items belong to none
 * @param component returns the component to which an item belongs; null = items belong to none
 * @param labels returns the labels of an item; null = items have none
 */
record ListedKind<T>(
        String noun,
        ResourceListing<T> listing,
        @Nullable Function<T, AppKey> application,
        @Nullable Function<T, String> component,
        @Nullable BiFunction<FederationView, T, Map<String, String>> labels) {

    /**
     * What one name on the command line selects.
     *
     * @param single whether the name is that of one item, rather than of an application with several
     * @param application the application that the name stands for; null = it is an item's own name
     */
    record Match<T>(
            Predicate<T> test, boolean single, @Nullable AppKey application) {}

    static <T> ListedKind<T> plain(String noun, ResourceListing<T> listing) {
        return new ListedKind<>(noun, listing, null, null, null);
    }

    static ListedKind<ClusterStatus> ofClusters(ResourceListing<ClusterStatus> listing) {
        return new ListedKind<>("cluster", listing, null, null, (view, cluster) -> cluster.labels());
    }

    /** Returns a kind whose items have the namespace and the labels of their application. */
    static <T> ListedKind<T> ofApplications(
            String noun,
            ResourceListing<T> listing,
            Function<T, AppKey> application,
            @Nullable Function<T, String> component) {
        return new ListedKind<>(
                noun,
                listing,
                application,
                component,
                (view, item) -> SelectionOptions.labels(view, application.apply(item)));
    }

    /** Whether an item has the namespace and the labels that the options ask for. */
    boolean isSelected(FederationView view, T item, SelectionOptions selection) {
        return (application == null || selection.namespace().matches(application.apply(item)))
                && (labels == null || selection.matches(labels.apply(view, item)));
    }

    /** Whether items are applications, rather than parts of them or something else. */
    boolean isApplications() {
        return noun.equals("app");
    }

    /** Resolves a name: an item's own as {@code -o name} prints it, the end of that, or the name of an application or component. */
    Match<T> match(FederationView view, String name, NamespaceOption namespace) {
        String own = "/" + name.replaceFirst("^" + noun + "s?/", "");
        Match<T> byOwnName = new Match<>(item -> listing.name().apply(item).endsWith(own), true, null);
        if (application == null) {
            return byOwnName;
        }
        List<String> parts = List.of(name.split("/", -1));
        if (!isApplications() && (parts.size() > 3 || !parts.stream().allMatch(DnsLabel::is))) {
            return byOwnName;
        }
        ApplicationName.Target target = namespace
                .parse(
                        name,
                        component == null
                                ? ApplicationName.Form.Application
                                : ApplicationName.Form.ApplicationOrComponent)
                .toRead(view);
        if (!isApplications()
                && !ApplicationLookup.isKnown(view, target.application())
                && listing.items().apply(view).stream().anyMatch(byOwnName.test())) {
            return byOwnName;
        }
        return new Match<>(
                item -> application.apply(item).equals(target.application())
                        && (target.component() == null
                                || (component != null && component.apply(item).equals(target.component()))),
                isApplications() || (noun.equals("component") && target.component() != null),
                target.application());
    }
}
