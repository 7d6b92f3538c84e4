package io.qonnect.client.store;

import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.name.AppKey;
import java.util.Map;
import java.util.Optional;

/** Looks up what the newest version of an application wants. */
public final class CurrentSpec {
    private CurrentSpec() {}

    /** Returns the spec; empty = the application is unknown or deleted. */
    public static Optional<ApplicationSpec> of(AppKey application, Map<AppKey, Wish> wishes) {
        return Optional.ofNullable(wishes.get(application)).flatMap(Wish::wanted);
    }
}
