package io.qonnect.client.analysis.doctor;

import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.name.AppKey;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Something that a finding is about, and that has a page in the console.
 *
 * @param application the application, or that of the component; null for the other kinds
 */
public record Subject(Kind kind, String name, @Nullable AppKey application) {
    public enum Kind {
        application,
        component,
        cluster,
        source,
        tenant
    }

    static Subject of(AppKey application) {
        return new Subject(Kind.application, DisplayFormatter.app(application), application);
    }

    static Subject of(AppKey application, String component) {
        return new Subject(Kind.component, component, application);
    }

    static Subject cluster(String name) {
        return new Subject(Kind.cluster, name, null);
    }

    static List<Subject> clusters(Collection<String> names) {
        return names.stream().map(Subject::cluster).toList();
    }

    static Subject source(String name) {
        return new Subject(Kind.source, name, null);
    }

    static Subject tenant(String namespace) {
        return new Subject(Kind.tenant, namespace, null);
    }
}
