package io.qonnect.client.analysis.doctor;

import io.qonnect.client.analysis.doctor.Finding.Area;
import io.qonnect.client.reason.RunbookEntry;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Checks whether etcd answers, has free space, and gives new leaders higher epochs than those in the decision log. */
final class EtcdChecks {
    private static final double FULL_SHARE = 0.8;
    private static final double MIB = 1024 * 1024;

    private EtcdChecks() {}

    static List<Finding> of(DiagnosisInput snapshot) {
        List<Finding> findings = new ArrayList<>();
        snapshot.etcd().forEach(member -> checkReachable(member, snapshot, findings));
        snapshot.etcd().stream()
                .filter(member -> member.fault() == null)
                .findFirst()
                .ifPresent(member -> epochs(member, snapshot, findings));
        return findings;
    }

    private static void checkReachable(DiagnosisInput.Etcd member, DiagnosisInput snapshot, List<Finding> findings) {
        if (member.fault() != null) {
            boolean others = snapshot.etcd().stream().anyMatch(m -> m.fault() == null);
            String found = "etcd at " + member.endpoint() + " does not answer: " + member.fault() + ".";
            findings.add(
                    others
                            ? Finding.warning(
                                    Area.etcd,
                                    found,
                                    "Bring it back before another one fails.",
                                    RunbookEntry.TERM_ENDED)
                            : Finding.problem(
                                    Area.etcd,
                                    found,
                                    "Start it. Until then nobody can lead anew; the member clusters keep running what"
                                            + " they have.",
                                    RunbookEntry.TERM_ENDED));
            return;
        }
        alarms(member, findings);
        if (member.alarms().isEmpty()) {
            findings.add(size(member));
        }
    }

    private static void alarms(DiagnosisInput.Etcd member, List<Finding> findings) {
        for (String alarm : member.alarms()) {
            boolean space = alarm.equals("NOSPACE");
            findings.add(Finding.problem(
                    Area.etcd,
                    "etcd at " + member.endpoint()
                            + (space ? " is full, so no other lead can take over." : " has the alarm `" + alarm + "`."),
                    space
                            ? "Compact and defragment it, or raise --quota-backend-bytes; then `etcdctl alarm disarm`."
                            : "See etcd's own documentation of that alarm before anything else.",
                    space ? RunbookEntry.NOSPACE : RunbookEntry.ETCD_ALARM));
        }
    }

    private static Finding size(DiagnosisInput.Etcd member) {
        if (member.version().isEmpty()) {
            return Finding.ok(Area.etcd, "etcd at " + member.endpoint() + "; only root may read its size.");
        }
        String size = String.format(Locale.ROOT, "%.1f MiB", member.usedBytes() / MIB);
        String found = "etcd " + member.version() + " at " + member.endpoint() + ", " + size;
        if (member.quotaBytes() > 0 && member.usedBytes() > FULL_SHARE * member.quotaBytes()) {
            return Finding.warning(
                    Area.etcd,
                    found + String.format(Locale.ROOT, " of %.1f MiB that it may use.", member.quotaBytes() / MIB),
                    "Compact and defragment it, or raise --quota-backend-bytes, before it refuses to write.",
                    RunbookEntry.NOSPACE);
        }
        return Finding.ok(Area.etcd, found + ".");
    }

    /**
     * Adds a problem if etcd gives leaders an epoch that is too low for the {@code decisions} topic, as after a restore
     * of etcd. Readers would ignore the decisions of such a leader. An epoch is the creation revision of the leader key
     * plus a base that is stored in etcd.
     */
    private static void epochs(DiagnosisInput.Etcd member, DiagnosisInput snapshot, List<Finding> findings) {
        long highest = snapshot.view().decisionState().epoch();
        DiagnosisInput.LeaseHolder holder = member.lead();
        long epoch = member.base() + (holder == null ? member.revision() + 1 : holder.revision());
        boolean behind = holder == null ? epoch <= highest : epoch < highest;
        if (behind) {
            String systemId = snapshot.view().decisionState().systemId().orElse("SYSTEM-ID");
            findings.add(Finding.problem(
                            Area.etcd,
                            "etcd is new, or was restored to an older state, so no lead may decide.",
                            "See that this is the etcd you mean and that nobody uses the old one; then `"
                                    + snapshot.commands().of("adopt-etcd " + systemId + " --etcd " + member.endpoint())
                                    + "`.",
                            RunbookEntry.EPOCH_FLOOR)
                    .withDetail("etcd gives leads too low an epoch: the " + (holder == null ? "next" : "present")
                            + " epoch is " + epoch + ", and the log of decisions has " + highest + " already."));
        }
    }
}
