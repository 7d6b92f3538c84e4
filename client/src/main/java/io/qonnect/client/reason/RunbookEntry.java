package io.qonnect.client.reason;

import com.fasterxml.jackson.annotation.JsonValue;
import io.qonnect.kb.decision.PendingComponent;
import io.qonnect.kb.decision.PendingReason;
import io.qonnect.kb.event.EventReasons;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.qos.explain.RejectionKind;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The entries of docs/runbook.md that findings and warnings refer to. */
public enum RunbookEntry {
    ACCESS_TOO_WIDE("Access is wider than needed"),
    AGENT_FAULT("AgentFault"),
    ALREADY_EXISTS("AlreadyExists"),
    CLAIM_ELSEWHERE("ClaimElsewhere"),
    CLUSTER_CLOSED("A cluster is cordoned or drained"),
    CLUSTER_LOST(EventReasons.CLUSTER_LOST),
    CLUSTER_REVOKED(EventReasons.CLUSTER_REVOKED),
    CLUSTER_SUSPECTED(EventReasons.CLUSTER_SUSPECTED),
    COPY_FAILED(EventReasons.COPY_FAILED),
    COPY_NOT_AVAILABLE(EventReasons.COPY_NOT_AVAILABLE),

    COPY_STUCK("A copy does not go on"),
    DELETION_HELD(EventReasons.DELETION_HELD),
    EPOCH_FLOOR(EventReasons.EPOCH_FLOOR),
    ETCD_ALARM("etcd has an alarm"),
    FENCE_AWAITED(PendingReason.FENCE_AWAITED.code()),
    IN_FORCE(PendingReason.IN_FORCE.code()),
    INBOX_BEHIND(EventReasons.INBOX_BEHIND),
    INVENTORY_UNREADABLE("InventoryUnreadable"),
    JOB_RUNS(PendingReason.JOB_RUNS.code()),
    KAFKA_SET_UP("Kafka is not set up as it must be"),
    KEY_MISSING(PendingReason.KEY_MISSING.code()),
    KIND_NOT_SERVED("KindNotServed"),
    LINK_KEPT("A link is kept without consent"),
    LOG_BEHIND("LogBehind"),
    LOG_CUT(EventReasons.LOG_CUT),
    LOG_TRIM_FAILED(EventReasons.LOG_TRIM_FAILED),
    MASS_FAILURE(EventReasons.MASS_FAILURE),
    NAMESPACE_NOT_ALLOWED("NamespaceNotAllowed"),
    NOSPACE("NOSPACE"),
    NOTHING_SCORED("Nothing is scored"),
    NOT_CONNECTED("Clusters do not reach each other"),
    NOT_LET_IN("Kafka does not let a client in"),
    NOT_READY("NotReady"),
    NOT_REGISTERED("NotRegistered"),
    NO_ADDRESS("NoAddress"),
    NO_BROKER("No broker answers"),
    OPEN_LOAD_BALANCERS("Load balancers are open to anybody"),
    NO_AGENT_KEY(PendingComponent.NO_AGENT_KEY),
    NOT_CONVERTED("Secrets are not stored as the setting says"),
    PAUSED(PendingReason.PAUSED.code()),
    PLANNED_WAIT("A component waits as planned"),
    POLICY_ELSEWHERE("PolicyElsewhere"),
    PROXY_MISSING("ProxyMissing"),
    STALE_ENDPOINTS("StaleEndpoints"),
    QUOTA_NOT_ENFORCED("A quota is not enforced"),
    READING_REFUSED(EventReasons.READING_REFUSED),
    SOURCE_SILENT("A source is silent"),
    SOURCE_UNMATCHED("A source reaches no cluster"),
    VALUES_NOT_COMPARABLE("Values cannot be compared"),
    RECORD_UNREADABLE(EventReasons.RECORD_UNREADABLE),
    REPEATEDLY_FAILED(PendingReason.REPEATEDLY_FAILED.code()),
    DATA_KEPT(PendingReason.DATA_KEPT.code()),
    DATA_LOST("DataLost"),
    DATA_MOVE_FAILED(PendingReason.DATA_MOVE_FAILED.code()),
    DATA_CANNOT_MOVE("DataCannotMove"),
    FOREIGN_CLAIM_USER("ForeignClaimUser"),
    DATA_NOT_CURRENT(ComponentReport.DATA_NOT_CURRENT),
    NO_DATA_MOVER(RejectionKind.NO_DATA_MOVER.code()),
    NO_STORAGE_CLASS(RejectionKind.NO_STORAGE_CLASS.code()),
    PAUSE_OVERDUE("A move with data does not end"),
    SNAPSHOTS_KEPT("Old snapshots cannot be deleted"),
    RESOURCE_GONE("An application has lost its resource"),
    ROLLOUT_STALLED("A roll-out has stopped"),
    RUN_CANNOT_START("RunCannotStart"),
    SITES_OFFLINE("Sites are offline"),
    SITE_LABEL_LOST("SiteLabelLost"),
    SITES_FAIL("A spread component fails in some clusters"),
    TOO_FEW_CLUSTERS("Too few clusters"),
    SEALING_TROUBLE(EventReasons.SEALING_TROUBLE),
    SECRETS_WITHHELD(PendingReason.SECRETS_WITHHELD.code()),
    SPEC_REFUSED(EventReasons.SPEC_REFUSED),
    TENANT_QUOTA(ComponentReport.TENANT_QUOTA),
    TERMINATING("Terminating"),
    TERM_ENDED(EventReasons.TERM_ENDED),
    TOO_OLD_FOR_SEALING("A lead is too old for sealing"),
    UNDECLARED_LABEL("UndeclaredLabel"),
    UNLISTED_CLAIM("UnlistedClaim"),
    USE_KEPT("An application keeps more than its tenant allows"),
    UNSCHEDULABLE(EventReasons.UNSCHEDULABLE),
    VERSIONS_DIFFER("Versions differ"),
    FURTHER_EFFECTS("An operation has further effects"),
    CHANGE_REMOVES("A change deletes or stops something"),
    OTHER_DATA("A component may start on other data"),
    MOVE_CHANGES("A move would change how a component works"),
    CALLS_NOT_LINKED("Calls are not linked"),
    SECRETS_GO_BACK("A rollback restores Secrets"),
    WAVES_SKIPPED("A change skips the waves"),
    COPIES_INDEPENDENT("Copies do not work as one"),
    NO_EFFECT("Input has no effect"),
    GENERATED_VALUES("A chart generates values"),
    NOT_CHECKED("A change cannot be checked beforehand");

    /**
     * The entries that {@link #ofComponent} can return. Their headings equal the reason codes that agents report for a
     * component.
     */
    private static final Set<RunbookEntry> COMPONENT_RUNBOOKS = EnumSet.of(
            AGENT_FAULT,
            ALREADY_EXISTS,
            DATA_NOT_CURRENT,
            INVENTORY_UNREADABLE,
            KIND_NOT_SERVED,
            NAMESPACE_NOT_ALLOWED,
            TENANT_QUOTA,
            TERMINATING);

    private final String heading;

    RunbookEntry(String heading) {
        this.heading = heading;
    }

    /** Returns the entry for a reason in an agent's report; empty = it has no entry. */
    public static Optional<RunbookEntry> ofComponent(@Nullable String reason) {
        return COMPONENT_RUNBOOKS.stream().filter(e -> e.heading.equals(reason)).findFirst();
    }

    /** The heading in the runbook. */
    @JsonValue
    public String heading() {
        return heading;
    }

    /** The anchor of the heading, as Markdown renderers create it. */
    public String anchor() {
        return anchor(heading);
    }

    /** Returns the anchor of a heading. */
    public static String anchor(String heading) {
        return heading.toLowerCase(Locale.ROOT).replace(' ', '-').replaceAll("[^a-z0-9_-]", "");
    }

    @Override
    public String toString() {
        return heading;
    }
}
