package io.qonnect.client.store.versions;

import io.qonnect.client.RequestFailed;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.name.AppKey;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The most recent versions of one application, as far as Kafka retains them. Requesting any other version throws
 * {@link RequestFailed}.
 */
public final class VersionHistory {
    private final ApplicationVersionCollector collector;
    private final AppKey application;
    private final List<ApplicationVersionMetadata> all;

    private VersionHistory(ApplicationVersionCollector collector, AppKey application) {
        this.collector = collector;
        this.application = application;
        this.all = collector.of(application);
    }

    /** Returns the versions of an application, and fails for one that was never accepted. */
    public static VersionHistory of(ApplicationVersionCollector collector, AppKey application) {
        VersionHistory versions = new VersionHistory(collector, application);
        if (versions.all.isEmpty()) {
            throw RequestFailed.notAccepted("There is no application \"" + DisplayFormatter.app(application) + "\".");
        }
        return versions;
    }

    /** Returns all versions, newest first. */
    public List<ApplicationVersionMetadata> all() {
        return all;
    }

    public ApplicationVersionMetadata current() {
        return all.get(0);
    }

    /** Returns the versions before the current one, newest first, skipping deletions. */
    public List<ApplicationVersionMetadata> earlier() {
        return all.stream().skip(1).filter(version -> !version.deleted()).toList();
    }

    /** Returns the newest version before the current one, skipping deletions. */
    public ApplicationVersionMetadata previous() {
        return earlier().stream()
                .findFirst()
                .orElseThrow(() -> RequestFailed.notAccepted("No version of " + DisplayFormatter.app(application)
                        + " before generation " + current().generation() + " is kept."));
    }

    public ApplicationVersionMetadata at(long generation) {
        return all.stream()
                .filter(version -> version.generation() == generation)
                .findFirst()
                .orElseThrow(() -> RequestFailed.notAccepted(
                        "Generation " + generation + " of " + DisplayFormatter.app(application)
                                + " is not kept. Those kept: "
                                + all.stream()
                                        .map(version -> Long.toString(version.generation()))
                                        .collect(Collectors.joining(", "))
                                + "."));
    }

    /** Returns the content of a version; empty for a deletion. */
    public Optional<ApplicationSpec> spec(ApplicationVersionMetadata version) {
        return collector.spec(application, version.generation());
    }

    /** Returns the content of a version, and fails for a deletion. */
    public ApplicationSpec content(ApplicationVersionMetadata version) {
        return wish(version).wanted().orElseThrow();
    }

    /** Returns a version with its content, and fails for a deletion. */
    public Wish wish(ApplicationVersionMetadata version) {
        return collector
                .wish(application, version.generation())
                .filter(wish -> !wish.deleted())
                .orElseThrow(
                        () -> RequestFailed.notAccepted("Generation " + version.generation() + " is the deletion of "
                                + DisplayFormatter.app(application) + ", and has no content. Choose another one."));
    }

    public SpecDiffGenerator.Side side(ApplicationVersionMetadata version) {
        return SpecDiffGenerator.Side.of(version.generation(), spec(version).orElse(null));
    }
}
