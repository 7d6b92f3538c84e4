package io.qonnect.testbed.simulation.users;

import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ClaimPolicy;
import io.qonnect.kb.application.ObjectIds;
import io.qonnect.testbed.simulation.model.SimManifests;
import java.util.Map;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/**
 * Makes one component of an application use a claim that the component does not list. From one version to the next,
 * users change what {@code spec.claims} says of the claim. The first versions may come from an earlier release.
 */
final class ClaimVersionEditor implements VersionEditor {

    private static final String LISTER = "reviews";
    private static final String BORROWER = "details";
    private static final String UNLISTED = "archive";

    /** Where the claim comes from. */
    private enum Origin {
        AnotherComponent,
        Administrator,
        Operator
    }

    private final SplittableRandom random;
    private final Origin origin;
    private final String user;

    ClaimVersionEditor(SplittableRandom random) {
        this.random = random;
        this.origin = Origin.values()[random.nextInt(Origin.values().length)];
        this.user = origin == Origin.AnotherComponent ? BORROWER : random.nextBoolean() ? "productpage" : "ratings";
    }

    /** Whether the claim would keep a component in its cluster. */
    boolean concerns(String component) {
        return component.equals(user) || (origin == Origin.AnotherComponent && component.equals(LISTER));
    }

    @Override
    public ApplicationSpec edit(ApplicationSpec spec, @Nullable ApplicationSpec previous, long generation) {
        boolean earlierRelease =
                previous == null ? random.nextInt(4) == 0 : !previous.followsUse() && random.nextInt(5) > 0;
        return withClaim(spec).withClaims(earlierRelease ? Map.of() : policies(previous), !earlierRelease);
    }

    private ApplicationSpec withClaim(ApplicationSpec spec) {
        return switch (origin) {
            case AnotherComponent ->
                VersionEditor.editManifests(
                        mount(mount(spec, user), LISTER),
                        LISTER,
                        manifests -> manifests.add(SimManifests.manifest("v1", "PersistentVolumeClaim", claim())));
            case Administrator -> mount(spec, user);
            case Operator ->
                VersionEditor.editManifests(spec, user, manifests -> manifests.add(SimManifests.database()));
        };
    }

    private ApplicationSpec mount(ApplicationSpec spec, String component) {
        return VersionEditor.editManifests(
                spec,
                component,
                manifests -> VersionEditor.deployment(manifests)
                        .withArray("/spec/template/spec/volumes")
                        .addObject()
                        .put("name", "data")
                        .putObject("persistentVolumeClaim")
                        .put("claimName", claim()));
    }

    /** Returns the claim as {@code spec.claims} names it. */
    private String claim() {
        return switch (origin) {
            case AnotherComponent -> ObjectIds.name(SimManifests.CLAIM);
            case Administrator -> UNLISTED;
            case Operator -> SimManifests.DATABASE + "-*";
        };
    }

    private Map<String, ClaimPolicy> policies(@Nullable ApplicationSpec previous) {
        if (previous != null && random.nextInt(4) > 0) {
            return previous.claims();
        }
        return switch (random.nextInt(6)) {
            case 0 -> Map.of(claim(), ClaimPolicy.Disposable);
            case 1 ->
                Map.of(claim(), origin == Origin.Administrator ? ClaimPolicy.SameEverywhere : ClaimPolicy.Disposable);
            case 2 -> Map.of(claim(), ClaimPolicy.Pinned);
            default -> Map.of();
        };
    }
}
