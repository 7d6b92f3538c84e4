package io.qonnect.cli.command.application;

import io.qonnect.cli.command.options.ApplicationName;
import io.qonnect.cli.command.options.ConnectionOptions;
import io.qonnect.client.store.ApplicationLookup;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.store.versions.ApplicationVersionCollector;
import io.qonnect.client.store.versions.VersionHistory;
import io.qonnect.kb.name.AppKey;
import java.util.function.BiFunction;

/** The kept versions of the application that a user has named. */
record NamedVersions(AppKey key, ApplicationVersionCollector collector) {
    /**
     * Reads the versions. The topics are read a second time only if the name means another application than it spells.
     *
     * @param resolve {@link ApplicationName#toRead} or {@link ApplicationName#toChange}
     */
    static NamedVersions read(
            ConnectionOptions connection,
            ApplicationName name,
            BiFunction<ApplicationName, FederationView, ApplicationName.Target> resolve) {
        FederationView view = new FederationView();
        ApplicationVersionCollector collector = connection.versionsIfAny(name.asWritten(), view);
        if (!collector.of(name.asWritten()).isEmpty()) {
            return new NamedVersions(name.asWritten(), collector);
        }
        AppKey key = resolve.apply(name, view).application();
        if (!ApplicationLookup.isKnown(view, key)) {
            throw ApplicationLookup.notFound(view, key);
        }

        return new NamedVersions(key, connection.versions(key, new FederationView()));
    }

    VersionHistory history() {
        return VersionHistory.of(collector, key);
    }
}
