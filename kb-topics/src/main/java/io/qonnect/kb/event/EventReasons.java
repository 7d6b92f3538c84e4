package io.qonnect.kb.event;

/**
 * The reasons of events. Other programs and older versions match these values, so a reason is never renamed.
 * docs/reference/monitoring.md says what each one means.
 */
public final class EventReasons {
    // Reasons of events about applications
    public static final String SPEC_ACCEPTED = "SpecAccepted";
    public static final String SPEC_UNCHANGED = "SpecUnchanged";
    public static final String TENANT_CHANGED = "TenantChanged";
    public static final String SPEC_REFUSED = "SpecRefused";
    public static final String SECRET_EXPOSED = "SecretExposed";
    public static final String PLACEMENT_DECIDED = "PlacementDecided";
    public static final String UNSCHEDULABLE = "Unschedulable";
    public static final String MOVE_STARTED = "MoveStarted";
    public static final String FAILOVER_STARTED = "FailoverStarted";
    public static final String COPY_SERVING = "CopyServing";
    public static final String COPY_DRAINING = "CopyDraining";
    public static final String MOVE_COMPLETED = "MoveCompleted";
    public static final String COPY_RETIRED = "CopyRetired";
    public static final String COPY_STRANDED = "CopyStranded";
    public static final String SITE_LABEL_LOST = "SiteLabelLost";
    public static final String COPY_RETURNED = "CopyReturned";
    public static final String COPY_FAILED = "CopyFailed";
    public static final String COPY_NOT_AVAILABLE = "CopyNotAvailable";
    public static final String COPY_TROUBLE = "CopyTrouble";
    public static final String DRIFT_CORRECTED = "DriftCorrected";
    public static final String CONTESTED = "Contested";
    public static final String NOT_PUT_BACK = "NotPutBack";
    public static final String DATA_KEPT = "DataKept";
    public static final String DATA_LEFT = "DataLeft";
    public static final String DATA_FOUND = "DataFound";
    public static final String DATA_MOVE_STARTED = "DataMoveStarted";
    public static final String DATA_MOVING = "DataMoving";
    public static final String DATA_MOVE_COMPLETED = "DataMoveCompleted";
    public static final String DATA_MOVE_WITHDRAWN = "DataMoveWithdrawn";
    public static final String DATA_MOVE_FAILED = "DataMoveFailed";
    public static final String OLD_CLAIMS_EXPIRED = "OldClaimsExpired";
    public static final String FENCE_AWAITED = "FenceAwaited";
    public static final String SECRETS_WITHHELD = "SecretsWithheld";
    public static final String KEY_MISSING = "KeyMissing";
    public static final String NO_AGENT_KEY = "NoAgentKey";
    public static final String SERVICE_LEVEL_MISSED = "ServiceLevelMissed";
    public static final String SERVICE_LEVEL_IMPROVED = "ServiceLevelImproved";
    public static final String PLACE_NOT_THE_CAUSE = "PlaceNotTheCause";
    public static final String SERVICE_LEVEL_UNKNOWN = "ServiceLevelUnknown";
    public static final String SERVICE_LEVEL_MET = "ServiceLevelMet";
    public static final String WAVE_STARTED = "WaveStarted";
    public static final String ROLLOUT_STEERED = "RolloutSteered";
    public static final String START_PLANNED = "StartPlanned";
    public static final String ROLLOUT_COMPLETED = "RolloutCompleted";
    public static final String ROLLOUT_HALTED = "RolloutHalted";
    public static final String ROLLED_BACK = "RolledBack";
    public static final String RESUMED = "Resumed";
    public static final String PAUSED = "Paused";
    public static final String UNPAUSED = "Unpaused";
    public static final String OBJECT_DELETED = "ObjectDeleted";
    public static final String CLAIM_RETAINED = "ClaimRetained";
    public static final String CLAIM_RESTORED = "ClaimRestored";
    public static final String WORK_NOT_DONE = "WorkNotDone";
    public static final String MOVE_WAITS = "MoveWaits";
    public static final String DELETION_HELD = "DeletionHeld";
    public static final String DELETE_STARTED = "DeleteStarted";
    public static final String DELETED = "Deleted";
    public static final String BASELINE_NOT_STORED = "BaselineNotStored";
    public static final String DECISION_TOO_LARGE = "DecisionTooLarge";
    public static final String DECISIONS_DO_NOT_REST = "DecisionsDoNotRest";

    // Reasons of events about clusters
    public static final String CLUSTER_APPEARED = "ClusterAppeared";
    public static final String CLUSTER_SUSPECTED = "ClusterSuspected";
    public static final String CLUSTER_RECOVERED = "ClusterRecovered";
    public static final String CLUSTER_LOST = "ClusterLost";
    public static final String CLUSTER_REVOKED = "ClusterRevoked";
    public static final String CLUSTER_RETURNING = "ClusterReturning";
    public static final String CLUSTER_RETURNED = "ClusterReturned";
    public static final String MASS_FAILURE = "MassFailure";
    public static final String MASS_FAILURE_OVER = "MassFailureOver";
    public static final String VALUE_UNKNOWN = "ValueUnknown";
    public static final String REGISTRATION_CHANGED = "RegistrationChanged";
    public static final String REGISTRATION_REFUSED = "RegistrationRefused";
    public static final String READING_REFUSED = "ReadingRefused";
    public static final String SOURCE_SILENT = "SourceSilent";
    public static final String REPORT_REFUSED = "ReportRefused";

    // Reasons of events about QONNECT itself
    public static final String LEADER_CHANGED = "LeaderChanged";
    public static final String REPLICA_READY = "ReplicaReady";
    public static final String TERM_ENDED = "TermEnded";
    public static final String EPOCH_FLOOR = "epoch-floor";
    public static final String LOG_TRIMMED = "LogTrimmed";
    public static final String SPREAD_RECORDS_TRIMMED = "SpreadRecordsTrimmed";
    public static final String LOG_CUT = "LogCut";
    public static final String LOG_TRIM_FAILED = "LogTrimFailed";
    public static final String SEALING_CHANGED = "SealingChanged";
    public static final String SEALING_TROUBLE = "SealingTrouble";
    public static final String RESEALING_COMPLETED = "ResealingCompleted";
    public static final String RESEALING_INCOMPLETE = "ResealingIncomplete";
    public static final String INBOX_BEHIND = "InboxBehind";
    public static final String RECORD_UNREADABLE = "RecordUnreadable";
    public static final String RECORD_NOT_PROCESSED = "RecordNotProcessed";
    public static final String RECORD_NOT_WRITTEN = "RecordNotWritten";

    private EventReasons() {}
}
