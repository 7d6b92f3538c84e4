package io.qonnect.client.reason;

import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The kinds of warnings, with their words as {@link Template}s. The page docs/reference/warnings.md is generated from this list. */
public enum WarningCode {
    CLAIMS_DELETED(
            Form.ALERT,
            RunbookEntry.CHANGE_REMOVES,
            "this deletes the <noun> <claims>, with the data.",
            "If you need the data of a PVC, keep the PVC in the application."),
    OBJECTS_LEFT(
            Form.NOTE,
            RunbookEntry.CHANGE_REMOVES,
            "Left in the cluster, as their annotations ask, and no longer managed: <objects>.",
            "Delete them with kubectl when they are not needed any more."),
    OBJECTS_TAKEN(
            Form.NOTE,
            RunbookEntry.CHANGE_REMOVES,
            "This takes over from <application>: <objects>.",
            "Remove the objects from the files of that application too."),
    APPLICATION_TAKEN(
            Form.NOTE,
            RunbookEntry.CHANGE_REMOVES,
            "This takes over from <application>: <objects>. Nothing is left of that application, so it is deleted.",
            "Do not publish that application again."),
    OBJECT_STAYS_BEHIND(
            Form.WARNING,
            RunbookEntry.CHANGE_REMOVES,
            "pods use <object>, which stays with <application> and no longer goes where they run.",
            "Give them a copy under another name."),
    HANDED_BACK(
            Form.NOTE,
            RunbookEntry.CHANGE_REMOVES,
            "This hands back <component>, which was moved to <cluster> by hand: QONNECT chooses its cluster again.",
            "To keep the cluster, name it under clusterAffinity."),
    FEWER_COPIES(
            Form.NOTE,
            RunbookEntry.CHANGE_REMOVES,
            "This takes <component> from <before> to <after>, and stops its other copies.",
            "To keep the copies, keep the spread."),
    ALL_SITES_LOST(
            Form.NOTE,
            RunbookEntry.CHANGE_REMOVES,
            "This removes <component> <pace> from all its sites: <sites>.",
            "To keep the sites, keep the component."),
    REMAINING_SITES_LOST(
            Form.NOTE,
            RunbookEntry.CHANGE_REMOVES,
            "This removes <component> <pace> from its remaining sites: <sites>.",
            "To keep the sites, write `clusters: All`."),
    SURPLUS_SITES_LOST(
            Form.NOTE,
            RunbookEntry.CHANGE_REMOVES,
            "This removes <component> <pace> from at least <number> of these sites: <sites>.",
            "To keep the sites, write `clusters: All`."),
    UNMATCHED_SITES_LOST(
            Form.NOTE,
            RunbookEntry.CHANGE_REMOVES,
            "This removes <component> <pace> from <number> of its <total>: <sites>.",
            "Check its tier and clusterAffinity."),
    SITES_LOST_LATER(
            Form.NOTE,
            RunbookEntry.CHANGE_REMOVES,
            "This removes <component> <pace> from <number> of its <total>, as soon as any cluster matches: <sites>.",
            "Check its tier and clusterAffinity."),
    SURPLUS_COPIES(
            Form.NOTE,
            RunbookEntry.CHANGE_REMOVES,
            "<application>: <surplus> The other copies are stopped.",
            "To keep them, publish the application with `spread`."),
    DELETION_RESUMED(
            Form.NOTE,
            RunbookEntry.CHANGE_REMOVES,
            "To be deleted: <application>",
            "To keep it, set spec.deletionPolicy of its resource to Orphan first."),
    NO_DELETION_HELD(
            Form.NOTE,
            RunbookEntry.NO_EFFECT,
            "No hub has reported a held deletion[ in <namespace>].",
            "Check the namespace."),
    FAILURE_RETRIED(Form.NOTE, RunbookEntry.FURTHER_EFFECTS, "To be tried again: <failure>", "Remove the cause first."),
    FAILOVERS_RESUMED(
            Form.NOTE,
            RunbookEntry.FURTHER_EFFECTS,
            "The stop to end: <stop>",
            "Check first that the clusters that do not respond are really down."),
    MOVED_BY_HAND(
            Form.ADVICE,
            RunbookEntry.FURTHER_EFFECTS,
            "<component> stays in <cluster> while that cluster can run it.",
            "To hand it back: <command>"),
    MOVES_TOO(
            Form.NOTE,
            RunbookEntry.FURTHER_EFFECTS,
            "<component> moves too, from <old> to <new>.",
            "A dry run says why."),
    MOVES_WITH_DATA(
            Form.NOTE,
            RunbookEntry.FURTHER_EFFECTS,
            "<component> takes its data along, and is stopped for a while (<cost>).",
            "Move it when a pause does no harm."),
    ONE_COPY_MOVES(
            Form.NOTE,
            RunbookEntry.FURTHER_EFFECTS,
            "The copy in <cluster> moves; the other copies of <component> stay.",
            "To choose all clusters, use clusterAffinity."),
    LIMITS_COPIED(
            Form.NOTE,
            RunbookEntry.FURTHER_EFFECTS,
            "The other limits are copied from <tenant>, whose changes no longer apply to <namespace>.",
            "Delete the tenant to inherit them again."),
    REGISTERED_AGAIN(
            Form.ADVICE,
            RunbookEntry.FURTHER_EFFECTS,
            "<cluster> was removed, and this registers it again.",
            "If you only wanted to free its name, remove it again."),
    NOT_THE_DEFAULT_TENANT(
            Form.ADVICE,
            RunbookEntry.FURTHER_EFFECTS,
            "These limits apply to the namespace \"default\" only.",
            "The tenant of all namespaces without one is <tenant>."),
    TENANT_ABOVE_QUOTA(
            Form.WARNING,
            RunbookEntry.USE_KEPT,
            "the applications of <namespace> can ask for <amount>, which is above the quota of <limit>. They keep that, and get no more.",
            "Let them request less, or raise the quota."),
    TENANT_CLUSTER_UNKNOWN(
            Form.ALERT,
            RunbookEntry.NO_EFFECT,
            "No cluster is named \"<cluster>\", so nothing is placed there.[ Did you mean \"<similar>\"?]",
            "Correct the tenant's clusters."),
    HOST_OVERLAPS(
            Form.ALERT,
            RunbookEntry.ACCESS_TOO_WIDE,
            "The host <host> overlaps with a host of another tenant, so either can take the other's traffic.[ The tenant <tenant> has <other>.]",
            "Give each tenant hosts of its own."),
    HOST_OF_DEFAULT_TENANT(
            Form.ALERT,
            RunbookEntry.ACCESS_TOO_WIDE,
            "Every namespace without a tenant may serve <host>, so each can take the others' traffic.",
            "Give the host to the tenant of one namespace."),
    SECRETS_GENERATED(
            Form.WARNING,
            RunbookEntry.ACCESS_TOO_WIDE,
            "<file> has a secretGenerator, whose values cannot be sealed.",
            "Write those Secrets as manifests."),
    NO_AUTHORIZER(
            Form.ALERT,
            RunbookEntry.ACCESS_TOO_WIDE,
            "Kafka checks no permissions, so the agent can read and write every topic.",
            "Give the brokers an authorizer."),
    AGENT_USER_NOT_TRIED(
            Form.WARNING,
            RunbookEntry.ACCESS_TOO_WIDE,
            "The agent's user could not be tried from here at <servers> (<cause>).",
            "Make sure that it has only the permissions that `qonnect acls agent` prints."),
    AGENT_CERTIFICATE_EXPIRES(
            Form.WARNING,
            RunbookEntry.NOT_LET_IN,
            "The agent gets a copy of its certificate, which is valid until <time>.",
            "Before then, invite <cluster> with --renew and the renewed certificate."),
    AGENT_PASSWORD_LOST(
            Form.WARNING,
            RunbookEntry.NOT_LET_IN,
            "the Kafka user <user> has a new password, which no agent knows.",
            "Invite the cluster again."),
    AGENT_REACHES_KAFKA(
            Form.ADVICE,
            RunbookEntry.CLUSTER_REVOKED,
            "The agent of <cluster> can use Kafka until you take its permissions away.",
            "If Kafka checks none, block <cluster> at the firewall: it can read and write every topic. With allow.everyone.if.no.acl.found=true, block it too: it can still use whatever has no permission."),
    FAILED_VERSION_SKIPPED(
            Form.NOTE,
            RunbookEntry.ROLLOUT_STALLED,
            "Generation <generation> is skipped, because <cause>.",
            "To go back to it anyway, name that generation."),
    FAILED_VERSION_NAMED(
            Form.WARNING,
            RunbookEntry.ROLLOUT_STALLED,
            "generation <generation> may not work, because <cause>.",
            "Without a generation, a rollback skips such versions."),
    VERSION_IN_FORCE(
            Form.NOTE,
            RunbookEntry.NO_EFFECT,
            "The content of generation <generation> is in force already, so nothing changes.",
            "Name another generation."),
    DELETIONS_UNKNOWN(
            Form.NOTE,
            RunbookEntry.NOT_CHECKED,
            "This Kafka user may not read, so nothing is known of what <loss>.",
            "Check with a user that may read."),
    SITE_DRAINED(
            Form.NOTE,
            RunbookEntry.CLUSTER_CLOSED,
            "<cluster> is a site of <components>. The copy of a site is stopped, not moved. Its PVCs stay, and it starts again after uncordon.",
            "To keep the copy running, cordon the cluster instead."),
    CLAIM_UNLISTED(
            Form.ADVICE,
            RunbookEntry.UNLISTED_CLAIM,
            "No component lists the PVC <claim>, so it must exist where <components> will run, and its pods then stay in that cluster.",
            "Say what the PVC holds under spec.claims: `<claim>: Pinned` (data of one cluster), `SameEverywhere` or `Disposable` (the pods may move). To move the data with the pods, list the PVC and give the component `data`."),
    CLAIM_SPLIT(
            Form.ADVICE,
            RunbookEntry.CLAIM_ELSEWHERE,
            "<component> and <other> use the PVC <claim>, but their tiers or clusters exclude each other. <component> needs a PVC of that name in its own cluster, and will not see the data of <other>.",
            "To share the PVC, allow both in one cluster."),
    DATA_IN_EMPTY_DIR(
            Form.ADVICE,
            RunbookEntry.OTHER_DATA,
            "<kind> <name> seems to keep data at <path>, in the emptyDir <volume>. That data is lost whenever a pod is replaced, as in a move.",
            "To keep it, use a PersistentVolumeClaim; most charts have a value `persistence.enabled`."),
    OLD_CLAIM_REUSED(
            Form.WARNING,
            RunbookEntry.OTHER_DATA,
            "the PVC <claim> that <application> had is kept in <cluster> until <time>. Unless its tiers, its clusterAffinity or spec.claims let it start elsewhere, <component> gets the PVC with its old data.",
            "To start empty, first run in that cluster: kubectl delete pvc -n <namespace> <claim>"),
    STARTS_EMPTY(
            Form.WARNING,
            RunbookEntry.OTHER_DATA,
            "<component> starts empty[, or on the outdated data that it left in <clusters>]. Its newest data stays in <home>, which its clusterAffinity rules out.",
            "To take the data along, give the component `data`."),
    STARTS_OUTDATED(
            Form.WARNING,
            RunbookEntry.OTHER_DATA,
            "<component> starts on the outdated data that it left in <clusters>. Its newest data stays in <home>, which its clusterAffinity rules out.",
            "To take the data along, give the component `data`."),
    CLAIMS_REPLACED(
            Form.WARNING,
            RunbookEntry.OTHER_DATA,
            "<component> starts without its newest data, which is in <old> and is not copied to <new>.",
            "To go on with that data, keep the names of the PVCs."),
    CLAIM_UNMANAGED(
            Form.WARNING,
            RunbookEntry.OTHER_DATA,
            "<component> may start empty. <change> left the PVC <claim> in <cluster>, and QONNECT does not look for a PVC that it no longer manages.",
            "To start on that data, name only <wanted> under placement.clusterAffinity.clusterNames."),
    DATA_ADDED(
            Form.NOTE,
            RunbookEntry.OTHER_DATA,
            "Adding data restarts the pods of <component> once: from then on they start only where their data is current.",
            "Publish when a restart does no harm."),
    DATA_REMOVED(
            Form.NOTE,
            RunbookEntry.OTHER_DATA,
            "Removing data restarts the pods of <component> once. Its data no longer follows it, and excluding its cluster by name gives the data up.",
            "Keep `data` if the component may have to move."),
    STORE_UNLISTED(
            Form.NOTE,
            RunbookEntry.DATA_MOVE_FAILED,
            "No component lists the Secret <store>, so each cluster that the data of <component> moves from or to must have it in the application's namespace, with the keys <keys>.",
            "List the Secret, or create it in those clusters."),
    SLOW_SHUTDOWN(
            Form.WARNING,
            RunbookEntry.DATA_MOVE_FAILED,
            "<component> may take <grace> s to stop (terminationGracePeriodSeconds). With the predicted pause of <pause> s, that exceeds its maxPause of <limit> s, so a move may stop the pods and then be given up.",
            "Raise maxPause to at least <needed>s, or shorten the grace period."),
    DATA_OBSTACLE(
            Form.ALERT,
            RunbookEntry.DATA_CANNOT_MOVE,
            "<component> cannot move with its data: <obstacle>.",
            "Remove the cause before its cluster has to be drained."),
    CLAIM_USER_STAYS(
            Form.WARNING,
            RunbookEntry.FOREIGN_CLAIM_USER,
            "<kind> <name> of <user> mounts the PVC <claim> of <application>/<component>, and would not follow the data in a move.",
            "List the <kind> in the component <component>, so that both move together."),
    CLAIM_USER_APART(
            Form.WARNING,
            RunbookEntry.FOREIGN_CLAIM_USER,
            "<kind> <name> of <user> mounts the PVC <claim> of <application>/<component> in <clusters>, but the current data is in <home>, so the <kind> sees outdated data or none.",
            "List the <kind> in the component <component>, so that both move together."),
    ADDRESS_LOST(
            Form.ADVICE,
            RunbookEntry.MOVE_CHANGES,
            "When <component> moves, users lose the address of its entry (<objects>).",
            "Give the component `entry: Stays` to keep the address, or `entry: Follows` to move its DNS name."),
    ADDRESS_PER_COPY(
            Form.ADVICE,
            RunbookEntry.MOVE_CHANGES,
            "Each copy of <component> has an entry (<objects>) with an address of its own, which is lost when the copy moves.",
            "Put a global load balancer in front of them, or write `entry: Follows` to have one DNS name for all."),
    NO_TIME_ZONE(
            Form.ADVICE,
            RunbookEntry.MOVE_CHANGES,
            "The schedule of CronJob <names> is in the time zone of its cluster, so a move may shift the runs.",
            "Set spec.timeZone, such as Etc/UTC."),
    OBJECT_NOT_SHAREABLE(
            Form.ADVICE,
            RunbookEntry.MOVE_CHANGES,
            "<component> uses <kind> <name>, which has placeholders and therefore stays with the component that lists it.",
            "Give <component> one of its own."),
    SERVICE_REMOVED(
            Form.NOTE,
            RunbookEntry.CALLS_NOT_LINKED,
            "Calls of <callers> to Service <service> end, because the new version does not have it.",
            "Change the callers first."),
    LINK_ENDS(
            Form.NOTE,
            RunbookEntry.CALLS_NOT_LINKED,
            "Calls of <callers> to Service <service> end wherever it runs in another cluster, because <cause>.",
            "Remove the cause, or keep both in one cluster."),
    FOREIGN_LINK_ENDS(
            Form.NOTE,
            RunbookEntry.CALLS_NOT_LINKED,
            "Calls of <caller> to <host> end wherever it runs in another cluster, because connectivity no longer names it.",
            "Name the Service under connectivity."),
    CALLS_ONLY_LOCAL(
            Form.NOTE,
            RunbookEntry.CALLS_NOT_LINKED,
            "Calls of <caller> to <host> work only within one cluster, because <cause>.",
            "Remove the cause, or keep both in one cluster."),
    CLUSTERS_NOT_CONNECTED(
            Form.WARNING,
            RunbookEntry.CALLS_NOT_LINKED,
            "<caller> calls Service <service>, and the two may be placed in <from> and <to>, between which that call has no network path.",
            "Connect the clusters, allow only connected ones, or keep both in one component."),
    CALLS_LEAD_NOWHERE(
            Form.NOTE,
            RunbookEntry.CALLS_NOT_LINKED,
            "Calls of <caller> to <host> lead nowhere, because <cause>.",
            "Correct the name, or publish the Service."),
    CALLS_NOT_ALLOWED(
            Form.NOTE,
            RunbookEntry.CALLS_NOT_LINKED,
            "Calls of <caller> to <host> are not linked, because <cause>.",
            "Ask the owner of the Service."),
    PROVIDER_NOT_AT_SITE(
            Form.NOTE,
            RunbookEntry.CALLS_NOT_LINKED,
            "Calls of <caller> to <provider> lead nowhere in <sites>, because <provider> does not run there, and a site's Services can be called only at that site.",
            "Give both the same sites."),
    BALANCERS_OPEN(
            Form.WARNING,
            RunbookEntry.OPEN_LOAD_BALANCERS,
            "The load balancers of <cluster> are open: anybody can reach the Services that other clusters call there, in most clouds from the Internet.",
            "Admit only the other clusters: `<command>`."),
    ROLLOUT_REMOVED(
            Form.NOTE,
            RunbookEntry.WAVES_SKIPPED,
            "This version has no rollout, so it reaches all copies at once.",
            "To have waves, keep `rollout`."),
    OBJECTS_PASSED(
            Form.NOTE,
            RunbookEntry.WAVES_SKIPPED,
            "This version passes objects from or to <component>, so it reaches all copies of <component> at once, without waves.",
            "Pass the objects in a version that changes nothing else."),
    SECRETS_GO_BACK(
            Form.WARNING,
            RunbookEntry.SECRETS_GO_BACK,
            "If a wave fails, the rollback gives these Secrets their earlier values: <secrets>.",
            "Keep those values valid until the roll-out is complete, or write onFailure: Pause."),
    CHANGE_NOT_TRIED(
            Form.NOTE,
            RunbookEntry.WAVES_SKIPPED,
            "The waves do not test the change of <objects>, because that change starts no pod.",
            "Try the change at the first site, and hold the next wave with `pause` meanwhile."),
    ENTRY_CHANGED(
            Form.ADVICE,
            RunbookEntry.WAVES_SKIPPED,
            "This version changes the entry of <component> at once, without waves, and a failed wave does not take that back.",
            "The entry must fit the old pods too."),
    OBJECT_SKIPS_WAVES(
            Form.ADVICE,
            RunbookEntry.WAVES_SKIPPED,
            "<component> shares <kind> <name> with <other>, which changes without waves. A copy in the cluster of <other> may therefore get a new content before its wave.",
            "Give each component an object of its own."),
    BASELINE_MISSING(
            Form.NOTE,
            RunbookEntry.WAVES_SKIPPED,
            "<application> is being rolled out, and its last good version is missing from <topic>. A restore of this backup gives the newest version to all copies at once.",
            "Make another backup after the roll-out."),
    SINGLE_ENTRY(
            Form.ADVICE,
            RunbookEntry.COPIES_INDEPENDENT,
            "<component> runs in <clusters>, but its entry is in one, which is a single point of failure: when that cluster is lost, users reach no copy until <end>.",
            "For an entry beside each copy, <edit> `entry: Follows`."),
    JOB_IN_EACH_COPY(
            Form.ADVICE,
            RunbookEntry.COPIES_INDEPENDENT,
            "Job <names> runs in each copy of <component>, possibly at the same time, and again in every new copy.",
            "Give a Job that must run once, such as a migration, a component without spread."),
    DATA_IN_EACH_COPY(
            Form.NOTE,
            RunbookEntry.COPIES_INDEPENDENT,
            "<component> has <kind> <name> in each of <clusters>. If its operator keeps data, each copy has data of its own, and nothing replicates it.",
            "Keep shared data in a component without spread."),
    NO_CLUSTER_MATCHES(
            Form.NOTE,
            RunbookEntry.TOO_FEW_CLUSTERS,
            "No cluster matches the tier and clusterAffinity of <component>, so it starts nowhere until one does.",
            "Correct them, or join such a cluster."),
    FEW_CLUSTERS_MATCH(
            Form.NOTE,
            RunbookEntry.TOO_FEW_CLUSTERS,
            "<component> asks for <clusters>, but its tier and clusterAffinity allow only <number>.",
            "Allow more clusters, or ask for fewer."),
    ACROSS_LABEL_UNKNOWN(
            Form.NOTE,
            RunbookEntry.TOO_FEW_CLUSTERS,
            "<component> asks for <clusters> across <label>, but none of its clusters has that label.[ Did you mean <similar>?]",
            "Correct the label, or declare it."),
    FEW_LABEL_VALUES(
            Form.NOTE,
            RunbookEntry.TOO_FEW_CLUSTERS,
            "<component> asks for <clusters> across <label>, but its clusters have only <values> of that label.",
            "Join a cluster with another value, or ask for fewer."),
    PLACEHOLDER_NOT_FILLED(
            Form.ADVICE,
            RunbookEntry.NO_EFFECT,
            "<component> has no spread, so <placeholder> stays in its manifests as it is.",
            "To have it filled, write `spread: {clusters: 1}`."),
    PLACEHOLDER_UNSET(
            Form.NOTE,
            RunbookEntry.NO_EFFECT,
            "<placeholder> of <component> is empty in <clusters>, where that label is not set.[ Did you mean <similar>?]",
            "Correct the label, or declare it."),
    PLACEHOLDER_UNSAFE(
            Form.NOTE,
            RunbookEntry.NO_EFFECT,
            "<placeholder> of <component> is empty in <clusters>, because a value is filled in only if it has at most <rule>.",
            "Declare a simpler value."),
    OVERRIDE_UNMATCHED(
            Form.NOTE,
            RunbookEntry.NO_EFFECT,
            "The override of <component> for <labels> has no effect, because no site has these labels.",
            "Correct the labels."),
    CONSTRAINTS_IGNORED(
            Form.NOTE,
            RunbookEntry.NO_EFFECT,
            "qos.constraints do not apply to <components>, because `clusters: All` takes every cluster that tier and clusterAffinity allow.",
            "Select sites by labels."),
    WEIGHT_WITHOUT_VALUES(
            Form.ADVICE,
            RunbookEntry.NO_EFFECT,
            "The weight of <objective> has no effect, because no allowed cluster has a value for it.",
            "Publish or declare <metric>."),
    WEIGHT_OF_EQUAL_VALUES(
            Form.NOTE,
            RunbookEntry.NO_EFFECT,
            "The weight of <objective> has no effect, because the clusters that a component may use do not differ in it.",
            "Check the clusters' values."),
    LIMIT_WITHOUT_VALUES(
            Form.ADVICE,
            RunbookEntry.NO_EFFECT,
            "The preferred limit on <metric> has no effect, because no cluster has that value.",
            "Publish or declare it."),
    CLUSTER_UNKNOWN(
            Form.NOTE,
            RunbookEntry.NO_EFFECT,
            "<field> names <cluster>, but no cluster of that name has joined.[ Did you mean <similar>?]",
            "Correct the name."),
    PLACE_UNKNOWN(
            Form.NOTE,
            RunbookEntry.NO_EFFECT,
            "<metric> has no effect, because no cluster or region is named <place>.",
            "Correct the name."),
    READINGS_HIDDEN(
            Form.ADVICE,
            RunbookEntry.NO_EFFECT,
            "The <quantity> from source <source> is ignored in <clusters>, because a declared value wins over readings.",
            "To use the readings: `<program> set cluster <cluster> <metric>=`."),
    READING_WITHOUT_COMPONENT(
            Form.NOTE,
            RunbookEntry.NO_EFFECT,
            "The reading has no effect, because <application> with a component <component> is not published.",
            "Correct the name."),
    READING_WITHOUT_CLUSTER(
            Form.NOTE, RunbookEntry.NO_EFFECT, "No cluster has these labels now.", "Correct the labels."),
    READING_WITHOUT_NODE(
            Form.NOTE,
            RunbookEntry.NO_EFFECT,
            "The reading has no effect, because no node there has these labels now.",
            "Correct the labels."),
    READING_JUMPS(
            Form.ADVICE,
            RunbookEntry.NO_EFFECT,
            "It differs much from the last value of <cluster>.",
            "If that was measured for the same subject, this one waits for a second measurement: publish it again, or with --calendar."),
    MARK_NOT_FOLLOWED(
            Form.NOTE,
            RunbookEntry.NO_EFFECT,
            "QONNECT does not follow <tool>'s mark <mark>: <objects>.",
            "Check that the objects work without the mark."),
    ORDER_NOT_FOLLOWED(
            Form.NOTE,
            RunbookEntry.NO_EFFECT,
            "Applied together with all other objects, although <tool>'s mark <mark> asks for an order: <objects>.",
            "Let the pods wait for what they need."),
    VALUES_KEPT(
            Form.ADVICE,
            RunbookEntry.GENERATED_VALUES,
            "Generated by the chart, and kept as published: <places>.",
            "To replace one, name it with --renew."),
    VALUES_NEW(
            Form.ADVICE,
            RunbookEntry.GENERATED_VALUES,
            "Generated by the chart, and kept from now on: <places>.",
            "If existing data needs earlier values, give them with --keep-from FILE."),
    VALUES_GENERATED(
            Form.ADVICE,
            RunbookEntry.GENERATED_VALUES,
            "Generated by the chart: <places>. Each keeps its published value, unless you name it with --renew.",
            "To adopt a release of Helm, or to write a hub's resource, give the earlier values with --keep-from FILE."),
    VALUES_UNKNOWN(
            Form.WARNING,
            RunbookEntry.GENERATED_VALUES,
            "QONNECT does not know the running values of <places>. They stay as they are in the cluster, but a move waits, and a failover would use other values.",
            "Give them with --keep-from FILE, such as the output of `helm get manifest`, or replace them with --renew."),
    VALUE_COMPOSED(
            Form.WARNING,
            RunbookEntry.GENERATED_VALUES,
            "<place> has generated and other text, so a changed setting may not reach it.",
            "If you have changed one that belongs there, give the running values with --keep-from FILE, or add <renewal>"),
    VALUE_MIXED(
            Form.WARNING,
            RunbookEntry.GENERATED_VALUES,
            "<place> has generated and other text, so a changed setting may not reach it.",
            "If you have changed one that belongs there, add <renewal>"),
    VALUE_UNMATCHED(
            Form.WARNING,
            RunbookEntry.GENERATED_VALUES,
            "<place> is new, and does not match the kept values that it belongs to.",
            "Give the running values with --keep-from FILE, or add <renewal>"),
    CERTIFICATE_KEPT(
            Form.WARNING,
            RunbookEntry.GENERATED_VALUES,
            "the certificate <place> keeps its names and its expiry.",
            "For a new one, add <renewal>"),
    NOTHING_TO_KEEP(
            Form.WARNING,
            RunbookEntry.GENERATED_VALUES,
            "--keep-from has no effect, because no generated value was found.",
            "If you publish a chart, it has none. In rendered manifests, QONNECT cannot find them."),
    SEALED_NOT_COMPARED(
            Form.NOTE,
            RunbookEntry.NOT_CHECKED,
            "Sealed values cannot be compared without the private key, so they count as changed here.",
            "Compare the files from which they were sealed."),
    ONLY_SEALED_MAY_DIFFER(
            Form.NOTE,
            RunbookEntry.NOT_CHECKED,
            "Sealed values cannot be compared without the private key, so they count as changed here. Nothing else differs: if they are the same, publishing changes nothing.",
            "Compare the files from which they were sealed."),
    NO_PUBLIC_KEY(
            Form.ALERT,
            RunbookEntry.NOT_CHECKED,
            "the application has sealed values, and no public key of this federation can be read. If the federation does not seal, the application is refused.",
            "Turn sealing on, or publish clear values."),
    REQUESTS_MISSING(
            Form.ADVICE,
            RunbookEntry.NOT_CHECKED,
            "No CPU or memory is requested by <containers>, so any node seems to have room. Cost and savings assume 100m CPU and 200 MiB for a component without requests.",
            "Set resources.requests."),
    KINDS_NOT_CHECKED(
            Form.ADVICE,
            RunbookEntry.NOT_CHECKED,
            "Not looked at: which clusters serve <kinds>.",
            "Name them under placement.clusterAffinity where not all do."),
    BASELINE_IN_CLEAR(
            Form.NOTE,
            RunbookEntry.NOT_CONVERTED,
            "<application>: the Secrets of its last good version stay in clear until its roll-out has ended.",
            "Finish the roll-out.");

    /** Whether the printed line begins with "Warning:", and whether it ends with the remedy. The manual has every remedy. */
    enum Form {
        WARNING(true, true),
        ALERT(true, false),
        ADVICE(false, true),
        NOTE(false, false);

        final boolean hasLabel;
        final boolean hasRemedy;

        Form(boolean hasLabel, boolean hasRemedy) {
            this.hasLabel = hasLabel;
            this.hasRemedy = hasRemedy;
        }
    }

    final Form form;
    final String summary;
    final String remedy;
    private final RunbookEntry runbook;

    WarningCode(Form form, RunbookEntry runbook, String summary, String remedy) {
        this.form = form;
        this.runbook = runbook;
        this.summary = summary;
        this.remedy = remedy;
    }

    /** Returns a warning with a value for each placeholder, in the order in which they first appear. A collection is joined by commas. */
    public Warning of(Object... values) {
        return new Warning(this, Stream.of(values).map(WarningCode::text).toList(), null);
    }

    public RunbookEntry runbook() {
        return runbook;
    }

    List<String> placeholders() {
        return Template.placeholders(summary + remedy);
    }

    private static String text(Object value) {
        return value instanceof Collection<?> items
                ? items.stream().map(String::valueOf).collect(Collectors.joining(", "))
                : value.toString();
    }
}
