package io.qonnect.admission.change;

import io.qonnect.admission.tenant.ApplicationUsage;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ApplicationSpecHasher;
import io.qonnect.kb.application.ObjectIds;
import io.qonnect.kb.application.ObjectTransfers;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.name.AppKey;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The newest accepted version of an application, reduced to what the checks of other changes need. The rest is supplied
 * on demand, so that Intake need not hold every manifest as a tree.
 *
 * @param owner the only writer of the application; null = there is none, or the application is deleted
 * @param objects the {@link ObjectIds} of its manifests
 */
public record CurrentVersion(
        AppKey key,
        long generation,
        String hash,
        @Nullable String owner,
        Set<String> objects,
        ObjectTransfers transfers,
        Supplier<ApplicationUsage> usage,
        Supplier<Wish> wish) {
    /** Returns the summary of a wish that stays in memory anyway. */
    public static CurrentVersion of(Wish wish) {
        return of(wish, () -> ApplicationUsage.of(wish), () -> wish);
    }

    /** Returns a summary that keeps no reference to the wish, and gets it from {@code source} when needed. */
    public static CurrentVersion detached(Wish wish, Supplier<Wish> source) {
        ApplicationUsage usage = ApplicationUsage.of(wish);
        return of(wish, () -> usage, source);
    }

    private static CurrentVersion of(Wish wish, Supplier<ApplicationUsage> usage, Supplier<Wish> source) {
        return new CurrentVersion(
                wish.application(),
                wish.generation(),
                wish.hash(),
                wish.deleted() ? null : wish.owner(),
                wish.wanted().map(CurrentVersion::objectsOf).orElse(Set.of()),
                wish.transfersOrNone(),
                usage,
                source);
    }

    /** Returns the ids of the manifests of a specification. */
    public static Set<String> objectsOf(ApplicationSpec spec) {
        return spec.components().stream()
                .flatMap(component -> component.manifests().stream())
                .map(ObjectIds::of)
                .collect(Collectors.toUnmodifiableSet());
    }

    public boolean deleted() {
        return hash.equals(ApplicationSpecHasher.DELETED);
    }
}
