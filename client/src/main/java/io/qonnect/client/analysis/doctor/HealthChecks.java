package io.qonnect.client.analysis.doctor;

import io.qonnect.client.reason.RunbookEntry;
import io.qonnect.client.status.AppStatus;
import io.qonnect.client.status.component.AppState;
import io.qonnect.client.status.component.ComponentStatus;
import io.qonnect.client.status.component.Health;
import io.qonnect.client.status.component.PlacementAge;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.event.EventReasons;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.planner.status.HealthCause;
import io.qonnect.planner.status.HealthStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Gives the findings about an application the harm that the health of its components shows. All components that are
 * down become one problem, which takes the place of the findings about their causes.
 */
final class HealthChecks {
    /** A fault that begins this soon after a version was accepted is put down to that version. */
    private static final Duration SOON_AFTER = Duration.ofMinutes(10);

    private final DiagnosisInput snapshot;
    private final AppKey application;
    private final String app;

    private HealthChecks(DiagnosisInput snapshot, AppKey application) {
        this.snapshot = snapshot;
        this.application = application;
        app = DisplayFormatter.app(application);
    }

    /**
     * Returns the findings about an application.
     *
     * @param named the components that the finding of a lost cluster names already
     */
    static List<Finding> of(DiagnosisInput snapshot, AppStatus status, Set<ComponentKey> named) {
        boolean well = status.state() == AppState.Serving
                && !status.health().needsAttention()
                && status.troubles().isEmpty();
        return well ? List.of() : new HealthChecks(snapshot, status.application()).check(status, named);
    }

    private List<Finding> check(AppStatus status, Set<ComponentKey> named) {
        List<Finding> findings = new ArrayList<>();
        List<ComponentStatus> down = new ArrayList<>();
        for (ComponentStatus component : ComponentStatus.of(snapshot.view(), application)) {
            Health health = component.health();
            if (named.contains(application.component(component.component()))) {
                continue;
            }
            if (!health.needsAttention() || health.cause() == HealthCause.WorkUndone) {
                findings.addAll(causes(component));
            } else if (health.status() == HealthStatus.Down) {
                down.add(component);
            } else {
                findings.add(SpreadChecks.addSlotDetails(snapshot, component, degraded(component)));
            }
        }
        if (!down.isEmpty()) {
            Finding outage = outage(down, down.size() >= status.components());
            findings.add(
                    down.stream().allMatch(this::isBriefGap)
                            ? outage.withLevel(Finding.Level.warning).withAction("Wait: its pods are being replaced.")
                            : outage);
        }
        if (status.health().cause() == HealthCause.CallsFail) {
            findings.add(Finding.warning(
                            Finding.Area.connections,
                            app + " is degraded: " + reason(status.health(), "its calls do not arrive") + ".",
                            "See which calls fail: `" + snapshot.commands().of("describe app " + app) + "`.",
                            RunbookEntry.NOT_CONNECTED)
                    .withHarm(Harm.degraded)
                    .withSince(status.health().since())
                    .withSubjects(Subject.of(application)));
        }
        return findings;
    }

    /** Whether a component is down only because its old pods end before its new ones start, as a StatefulSet's do. */
    private boolean isBriefGap(ComponentStatus component) {
        Instant since = component.health().since();
        boolean replaced = switch (component.health().cause()) {
            case NoReadyPod -> followsNewVersion(component);
            case Stopped -> component.pending() == null;
            default -> false;
        };
        return replaced
                && since != null
                && !since.plus(ApplicationChecks.STUCK_AFTER).isBefore(snapshot.at())
                && component.copies().stream().noneMatch(ComponentStatus.CopyStatus::stalls)
                && causes(component).isEmpty();
    }

    private List<Finding> causes(ComponentStatus component) {
        return ApplicationChecks.of(snapshot, application, component.component());
    }

    /** Returns the finding about why a component does not serve in full, which knows what helps. */
    private Finding cause(ComponentStatus component) {
        Subject subject = Subject.of(application, component.component());
        Finding cause = causes(component).stream()
                .findFirst()
                .orElseGet(() -> Finding.warning(
                                Finding.Area.applications,
                                "",
                                "See what its pods say: `" + snapshot.commands().of("describe app " + app) + "`.",
                                RunbookEntry.COPY_NOT_AVAILABLE)
                        .withSubjects(subject)
                        .withRemedies(new Remedy(Remedy.Kind.inspect, subject)));
        return beganWithVersion(component)
                ? cause.withAction("Go back to the version before: `"
                                + snapshot.commands().of("rollback " + app) + "`. Or publish a corrected one.")
                        .withRemedies(
                                new Remedy(Remedy.Kind.rollBack, Subject.of(application)),
                                new Remedy(Remedy.Kind.inspect, subject))
                : cause;
    }

    /** Whether the pods of a component that has served began to fail soon after a version that was not the first. */
    private boolean beganWithVersion(ComponentStatus component) {
        HealthCause cause = component.health().cause();
        return (cause == HealthCause.NoReadyPod || cause == HealthCause.PodsFail || cause == HealthCause.CopiesFail)
                && followsNewVersion(component)
                && !isBriefGap(component);
    }

    private boolean followsNewVersion(ComponentStatus component) {
        Instant since = component.health().since();
        return since != null
                && snapshot.view()
                        .acceptedAt(application)
                        .filter(accepted -> !accepted.isAfter(since)
                                && accepted.plus(SOON_AFTER).isAfter(since))
                        .filter(accepted -> hasEarlierVersion(component, accepted))
                        .isPresent();
    }

    /** Whether the component was placed before the newest version, or an event that has not expired tells of an earlier one. */
    private boolean hasEarlierVersion(ComponentStatus component, Instant accepted) {
        FederationView view = snapshot.view();
        return view.decisionState()
                        .decision(application)
                        .filter(decision ->
                                PlacementAge.predatesNewestVersion(decision, component.component(), accepted))
                        .isPresent()
                || view.events().stream()
                                .filter(event -> event.reason().equals(EventReasons.SPEC_ACCEPTED)
                                        && application.toString().equals(event.application()))
                                .count()
                        > 1;
    }

    private Finding degraded(ComponentStatus component) {
        Finding cause = cause(component);
        return cause.withFound(app + "/" + component.component() + " is degraded: "
                        + reason(component.health(), "not all of its pods serve") + ".")
                .withHarm(Harm.degraded)
                .withSince(component.health().since())
                .withDetail(details(List.of(component)));
    }

    private Finding outage(List<ComponentStatus> down, boolean whole) {
        List<Impact.Victim> victims = down.stream()
                .map(component -> new Impact.Victim(
                        application,
                        component.component(),
                        component.health().since(),
                        reason(component.health(), "no pod is ready"),
                        false))
                .toList();
        boolean neverRan =
                down.stream().noneMatch(component -> component.health().isOutage());
        boolean newVersion = down.stream().anyMatch(this::beganWithVersion);
        String who = whole
                ? app
                : OutageSentences.list(
                                down.stream().map(ComponentStatus::component).toList()) + " of " + app;
        String title = newVersion
                ? "The new version of " + app + " does not work"
                : who + (neverRan ? " cannot start" : whole || down.size() == 1 ? " is down" : " are down");
        String cause = newVersion ? "The outage began soon after the newest version was published." : null;
        ComponentStatus worst = down.stream()
                .min(Comparator.comparing(ComponentStatus::health, Health.WORST_FIRST))
                .orElseThrow();
        return cause(worst)
                .withLevel(Finding.Level.problem)
                .withHarm(Harm.down)
                .withFound(OutageSentences.of(victims, snapshot.at()) + (cause == null ? "" : " " + cause))
                .withSince(OutageSentences.earliest(victims).orElse(null))
                .withDetail(details(down))
                .withSubjects(down.stream()
                        .map(component -> Subject.of(application, component.component()))
                        .toList())
                .withImpact(new Impact(title, cause, victims, 0, null, List.of()));
    }

    private @Nullable String details(List<ComponentStatus> components) {
        String details = components.stream()
                .flatMap(component -> causes(component).stream())
                .flatMap(cause -> Stream.ofNullable(cause.detail()))
                .collect(Collectors.joining(" "));
        return details.isEmpty() ? null : details;
    }

    private static String reason(Health health, String otherwise) {
        return DisplayFormatter.clause(Objects.requireNonNullElse(health.reason(), otherwise));
    }
}
