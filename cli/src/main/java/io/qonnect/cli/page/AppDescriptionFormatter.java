package io.qonnect.cli.page;

import io.qonnect.cli.render.Table;
import io.qonnect.client.SuggestedCommandFormatter;
import io.qonnect.client.status.AppStatus;
import io.qonnect.client.status.component.ClaimStatus;
import io.qonnect.client.status.component.ComponentDataStatus;
import io.qonnect.client.status.component.ComponentStatus;
import io.qonnect.client.status.component.ComponentStatus.CopyStatus;
import io.qonnect.client.status.explain.AppExplanation;
import io.qonnect.client.status.explain.MoveByHandExplainer;
import io.qonnect.client.status.pods.CopyContents;
import io.qonnect.client.status.progress.PauseProgress;
import io.qonnect.client.status.risk.PlacementRisk;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.store.MoveCollector.Move;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.cluster.Tier;
import io.qonnect.kb.decision.ClusterChoice;
import io.qonnect.kb.decision.Pause;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.record.AuthorNameSanitizer;
import io.qonnect.kb.report.CopyCondition;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Formats the output of {@code describe app}: the spec, the chosen clusters with reasons, moves and events. */
public final class AppDescriptionFormatter {
    private static final int MAX_MOVES = 10;
    private static final int MAX_LEFT_BEHIND = 10;
    private static final int SITES_IN_DETAIL = 3;

    private final FederationView view;
    private final AppKey key;
    private final Optional<ApplicationSpec> spec;
    private final AppStatus status;
    private final List<ComponentStatus> components;

    /** The components with only the sites whose objects, pods and claims are shown. */
    private final List<ComponentStatus> shown;

    private AppDescriptionFormatter(FederationView view, AppKey key) {
        this.view = view;
        this.key = key;
        this.spec = Optional.ofNullable(view.wishes().get(key)).flatMap(Wish::wanted);
        this.status = AppStatus.of(view, key);
        this.components = ComponentStatus.of(view, key);
        this.shown = components.stream()
                .map(component -> component.abridged(SITES_IN_DETAIL, Optional.empty()))
                .toList();
    }

    /**
     * Returns the whole page.
     *
     * @param commands formats the commands that are suggested for unblocking the application
     */
    public static String text(FederationView view, AppKey key, SuggestedCommandFormatter commands) {
        AppDescriptionFormatter description = new AppDescriptionFormatter(view, key);
        List<String> waits = WaitReasonFormatter.lines(view, key, commands);
        PodSectionFormatter contents = new PodSectionFormatter(description.contents());
        return new DescribePageBuilder(description.head())
                .section("Health", HealthFormatter.lines(description.status, description.components))
                .section("Refused", description.refusal())
                .section("Spec", description.wish())
                .section("Moved by hand", MoveByHandExplainer.ofAll(view, key))
                .section("Places", description.placementTable())
                .section("Spread", SpreadSectionFormatter.slots(description.components, commands))
                .section("Roll-out", SpreadSectionFormatter.rollout(description.status, commands))
                .section("Addresses", contents.addresses())
                .section("Objects", contents.objects())
                .section("Pods", contents.pods(view))
                .section("Calls", ServiceCallsFormatter.lines(view, key))
                .section("PVCs", ResourceListings.claimLines(description.claims()))
                .section(
                        "Data",
                        description.components.stream()
                                .flatMap(one -> ComponentDataStatus.sentences(view, one).stream())
                                .toList())
                .section("Noted", description.remarks())
                .section(
                        "At risk",
                        description.status.risks().stream()
                                .map(PlacementRisk::message)
                                .toList())
                .section("Why there", description.reasons())
                .section("Service levels", description.serviceLevels())
                .section("Exclusive", FencingSectionFormatter.lines(view, key))
                .section("Moves", description.moves())
                .section("Left behind", description.dataLeftBehind())
                .section("Waits for", waits.isEmpty() ? List.of("Nothing.") : waits)
                .events(view, e -> key.toString().equals(e.application()))
                .text();
    }

    private String head() {
        Pause pause = status.pause();
        long degradedCount =
                components.stream().filter(ComponentStatus::servesDegraded).count();
        return DisplayFormatter.app(key)
                + (key.namespace().equals(key.name()) ? "" : " in namespace " + key.namespace()) + ": "
                + status.state() + ", " + status.serving() + " of " + status.components()
                + " components serve"
                + (degradedCount == 0 ? "" : ", " + degradedCount + " with fewer pods than wanted")
                + (status.undoneWork().isEmpty() ? "" : ", but work is not done")
                + ". Generation " + status.generation() + "."
                + (pause == null ? "" : " It is " + PauseProgress.describe(pause) + ".");
    }

    private List<CopyContents> contents() {
        return shown.stream()
                .flatMap(component -> CopyContents.of(view, component).stream())
                .sorted(Comparator.comparing(CopyContents::component).thenComparing(CopyContents::cluster))
                .toList();
    }

    private List<ClaimStatus> claims() {
        Set<String> clusters = shown.stream()
                .flatMap(component -> component.copies().stream())
                .map(CopyStatus::cluster)
                .collect(Collectors.toSet());
        // kept claims have sentences of their own
        return ClaimStatus.of(view, key).stream()
                .filter(claim -> claim.state() != ClaimStatus.State.Kept)
                .filter(claim -> claim.components().isEmpty() || clusters.contains(claim.cluster()))
                .toList();
    }

    private List<String> refusal() {
        return Stream.ofNullable(status.refused())
                .flatMap(refused -> Stream.concat(
                        Stream.of("The last change was refused at "
                                + refused.at().truncatedTo(ChronoUnit.SECONDS) + ". The version below stays in force."),
                        refused.problems().stream().map(DisplayFormatter::plain)))
                .toList();
    }

    private List<String> wish() {
        Wish wish = view.wishes().get(key);
        Instant at = wish == null ? null : wish.at();
        String origin = wish == null || at == null
                ? ""
                : AuthorNameSanitizer.by(AuthorNameSanitizer.of(wish.author())) + " at "
                        + at.truncatedTo(ChronoUnit.SECONDS);
        if (spec.isEmpty()) {
            return List.of("Deleted" + origin + ".");
        }
        List<String> lines = new ArrayList<>(ApplicationSpecFormatter.lines(spec.get()));
        if (!origin.isEmpty()) {
            lines.add("Published" + origin + ".");
        }
        Optional.ofNullable(wish)
                .map(Wish::owner)
                .ifPresent(owner ->
                        lines.add("Belongs to its Application resource in " + AuthorNameSanitizer.of(owner) + "."));
        return lines;
    }

    private List<String> placementTable() {
        Table table = new Table(
                List.of("COMPONENT", "TIER", "STATE", "CLUSTER", "COPY", "READY", "GENERATION", "HEALTH", "ACTIVITY"));
        for (ComponentStatus component : components) {
            String tiers = spec.flatMap(s -> s.component(component.component()))
                    .map(AppDescriptionFormatter::tiers)
                    .orElse("-");
            ResourceListings.COMPONENTS.lines(component, false).forEach(cells -> {
                List<String> row = new ArrayList<>(cells.subList(1, cells.size()));
                row.add(1, tiers);
                table.row(row);
            });
        }
        return table.text().lines().toList();
    }

    private static String tiers(ComponentSpec component) {
        return component.tiers().isEmpty()
                ? "any"
                : component.tiers().stream().map(Tier::name).collect(Collectors.joining(","));
    }

    /**
     * Returns the agents' notes on objects, and their messages about copies that are Available. Undone work and messages about other copies appear in the section on what the application waits for.
     */
    private List<String> remarks() {
        return shown.stream()
                .flatMap(component -> component.copies().stream()
                        .flatMap(copy -> remarks(copy)
                                .map(remark -> component.component() + " in " + copy.cluster() + ": " + remark)))
                .toList();
    }

    private static Stream<String> remarks(CopyStatus copy) {
        Stream<String> message = copy.seen() == CopyCondition.Available && copy.message() != null
                ? Stream.of(copy.issue())
                : Stream.empty();
        return Stream.concat(
                message,
                copy.notes().stream()
                        .filter(note -> !copy.undoneWork().contains(note))
                        .map(note -> (note.kind().holdsMove() ? "a planned move waits: " : "")
                                + DisplayFormatter.plain(note.message())));
    }

    private List<String> reasons() {
        return view.decisionState().decision(key).stream()
                .flatMap(d -> d.choices().stream())
                .flatMap(AppDescriptionFormatter::reasons)
                .toList();
    }

    /** Returns why a cluster was chosen: the first sentence, followed by the other sentences with an indent. */
    private static Stream<String> reasons(ClusterChoice choice) {
        return IntStream.range(0, choice.why().size())
                .mapToObj(i -> (i == 0 ? "" : "  ")
                        + DisplayFormatter.plain(choice.why().get(i)));
    }

    private List<String> serviceLevels() {
        return view.decisionState().decision(key).stream()
                .flatMap(d -> d.trials().values().stream())
                .flatMap(trial -> trial.steps().stream())
                .toList();
    }

    private List<String> moves() {
        Table table = new Table(List.of("DECIDED", "COMPONENT", "FROM", "TO", "SERVED AFTER", "BECAUSE"));
        List<Move> all = view.moves(key);
        for (Move move : DescribePageBuilder.lastOf(MAX_MOVES, all)) {
            table.row(List.of(
                    move.at().truncatedTo(ChronoUnit.SECONDS).toString(),
                    move.component(),
                    Objects.requireNonNullElse(move.from(), "-"),
                    move.to(),
                    move.duration().map(DisplayFormatter::span).orElse("-"),
                    HealthFormatter.waitOf(move) + DisplayFormatter.plain(move.why())));
        }
        return all.isEmpty() ? List.of() : table.text().lines().toList();
    }

    private List<String> dataLeftBehind() {
        List<String> all = view.decisionState().decision(key).stream()
                .flatMap(d -> d.kept().stream().filter(kept -> !d.isOldCopy(kept)))
                .map(AppExplanation::describeDataLeft)
                .toList();
        return status.spread().isEmpty() || all.size() <= MAX_LEFT_BEHIND
                ? all
                : Stream.concat(
                                all.stream().limit(MAX_LEFT_BEHIND),
                                Stream.of("And " + (all.size() - MAX_LEFT_BEHIND) + " more."))
                        .toList();
    }

    static String indented(String block) {
        return block.lines().map(l -> "  " + l + "\n").collect(Collectors.joining());
    }
}
