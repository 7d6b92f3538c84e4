package io.qonnect.client.status.pods;

import io.qonnect.client.SuggestedCommandFormatter;
import io.qonnect.client.status.component.ComponentDataStatus;
import io.qonnect.client.status.component.ComponentStatus;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.store.Silence;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.ContainerExit;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.kb.report.CopyDetails;
import io.qonnect.kb.report.ObjectReport;
import io.qonnect.kb.report.PodReport;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a component consists of in one cluster, as that cluster's agent last reported it.
 *
 * @param application {@code ns/name}
 * @param component name of the component
 * @param cluster the copy's cluster
 * @param state the state that the lead decided
 * @param knowledge whether the lists can be trusted
 * @param lastHeard when the cluster last showed that it works; null = it is not silent
 * @param addresses where users reach the copy
 * @param objects its objects, troubled ones first
 * @param pods its pods, troubled ones first
 * @param notes sentences on what the lists lack, and why
 */
public record CopyContents(
        AppKey application,
        String component,
        String cluster,
        CopyState state,
        Knowledge knowledge,
        @Nullable Instant lastHeard,
        List<Address> addresses,
        List<ObjectReport> objects,
        List<PodStatus> pods,
        List<String> notes) {
    public CopyContents {
        addresses = List.copyOf(addresses);
        objects = List.copyOf(objects);
        pods = List.copyOf(pods);
        notes = List.copyOf(notes);
    }

    /** How much is known of a copy's objects and pods. */
    public enum Knowledge {
        Current,
        /** The cluster is silent or lost, and the lists are those of its last report. */
        Outdated,
        /** The agent has not reported on the copy yet. */
        NoReport,
        /** The agent is of a release that reports neither objects nor pods. */
        OldAgent
    }

    /**
     * The addresses of a load balancer, an Ingress or a Gateway.
     *
     * @param object such as {@code Service/web}
     * @param hosts IP addresses and host names; empty = the cluster has given it none yet
     */
    public record Address(String object, List<String> hosts) {}

    /** Returns the copies of all applications. */
    public static List<CopyContents> all(FederationView view) {
        return view.decisionState().decisions().keySet().stream()
                .sorted()
                .flatMap(key -> of(view, key).stream())
                .toList();
    }

    /** Returns the copies of an application, by component and cluster. */
    public static List<CopyContents> of(FederationView view, AppKey application) {
        return view.decisionState().decision(application).stream()
                .flatMap(decision -> decision.copies().stream())
                .sorted(Comparator.comparing(Copy::component).thenComparing(Copy::cluster))
                .map(copy -> of(view, application.component(copy.component()), copy))
                .toList();
    }

    /** Returns the copies that a component's status lists, which may be abridged. Sites keep the order of its slots. */
    public static List<CopyContents> of(FederationView view, ComponentStatus component) {
        ComponentKey key = component.application().component(component.component());
        if (!component.hasSites()) {
            Set<String> listed = component.copies().stream()
                    .map(ComponentStatus.CopyStatus::cluster)
                    .collect(Collectors.toSet());
            return of(view, key).stream()
                    .filter(copy -> listed.contains(copy.cluster()))
                    .toList();
        }
        Map<String, Copy> copies = view.decisionState().decision(key.application()).stream()
                .flatMap(decision -> decision.copiesOf(key.component()).stream())
                .collect(Collectors.toMap(Copy::cluster, copy -> copy));
        return component.slots().stream()
                .flatMap(slot -> Stream.ofNullable(slot.cluster()).map(copies::get))
                .filter(Objects::nonNull)
                .map(copy -> of(view, key, copy))
                .toList();
    }

    /** Returns the copies of a component, the serving one first. */
    public static List<CopyContents> of(FederationView view, ComponentKey component) {
        return of(view, component.application()).stream()
                .filter(copy -> copy.component().equals(component.component()))
                .sorted(Comparator.comparing(copy -> copy.state() != CopyState.Serving))
                .toList();
    }

    private static CopyContents of(FederationView view, ComponentKey key, Copy copy) {
        String cluster = copy.cluster();
        Optional<ComponentReport> report = view.report(cluster, key);
        CopyDetails details = report.map(ComponentReport::details).orElse(CopyDetails.NONE);
        Optional<Silence> silence = view.silences().of(cluster);
        boolean outdated = copy.state() == CopyState.Stranded || silence.isPresent();
        Knowledge reported = report.map(last -> knowledge(last, copy)).orElse(Knowledge.NoReport);
        List<String> notes = new ArrayList<>();
        if (ComponentDataStatus.roleOf(copy) != null) {
            notes.add("The component does not run here: " + DisplayFormatter.plain(copy.reason()) + ".");
        }
        if (outdated) {
            notes.add(
                    "Outdated: " + silence.map(known -> known.describe(cluster)).orElse(cluster + " is lost")
                            + ", so its last report may no longer be true.");
        }
        if (reported == Knowledge.NoReport) {
            notes.add("The agent of " + cluster + " has not reported on this component yet.");
        } else if (reported == Knowledge.OldAgent) {
            notes.add("The agent of " + cluster
                    + " is too old to report objects and pods. Upgrade it, or run `kubectl --context "
                    + SuggestedCommandFormatter.shellQuote(cluster) + " -n "
                    + key.application().namespace() + " get pods`.");
        }
        notes.addAll(omissions(details));
        return new CopyContents(
                key.application(),
                key.component(),
                cluster,
                copy.state(),
                outdated ? Knowledge.Outdated : reported,
                silence.map(Silence::since).orElse(null),
                report.map(ComponentReport::entries).orElse(Map.of()).entrySet().stream()
                        .map(entry -> new Address(entry.getKey(), entry.getValue()))
                        .toList(),
                details.objects(),
                details.pods().stream()
                        .map(pod -> PodStatus.of(key, cluster, pod, outdated))
                        .toList(),
                notes);
    }

    /** Judges a report. One that says Gone lists nothing, and may be about an earlier copy in the same cluster. */
    private static Knowledge knowledge(ComponentReport report, Copy copy) {
        if (report.condition() == CopyCondition.Gone) {
            return copy.state().runs() ? Knowledge.NoReport : Knowledge.Current;
        }
        return report.details() == null ? Knowledge.OldAgent : Knowledge.Current;
    }

    private static List<String> omissions(CopyDetails details) {
        List<String> notes = new ArrayList<>();
        if (details.morePods() > 0) {
            notes.add("Not listed: " + DisplayFormatter.count(details.morePods(), "more pod") + ", "
                    + (details.moreTroubledPods() == 0 ? "none" : details.moreTroubledPods()) + " of them troubled.");
        }
        if (details.moreObjects() > 0) {
            notes.add("Not listed: " + DisplayFormatter.count(details.moreObjects(), "more object") + ".");
        }
        List<ContainerExit> exits = details.pods().stream()
                .filter(PodReport::troubled)
                .map(PodReport::exit)
                .filter(Objects::nonNull)
                .toList();
        if (!exits.isEmpty() && exits.stream().allMatch(exit -> exit.lastWords() == null)) {
            notes.add(
                    "To see the last log lines of a crashed container here, give it `terminationMessagePolicy: FallbackToLogsOnError`.");
        }
        return notes;
    }
}
