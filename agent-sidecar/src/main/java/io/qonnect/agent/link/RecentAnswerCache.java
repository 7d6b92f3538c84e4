package io.qonnect.agent.link;

import io.qonnect.kb.link.ProbePeers;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/** Spares a quiet site the probes of a peer that has answered within its interval. A peer that is silent is probed every time. Thread safe. */
public final class RecentAnswerCache {
    private final long validNanos;
    private final Predicate<ProbePeers.Peer> probe;
    private final Map<ProbePeers.Peer, Long> answeredAt = new ConcurrentHashMap<>();

    public RecentAnswerCache(Duration validFor, Predicate<ProbePeers.Peer> probe) {
        this.validNanos = validFor.toNanos();
        this.probe = probe;
    }

    public boolean answers(ProbePeers.Peer peer, long now) {
        answeredAt.values().removeIf(at -> now - at >= validNanos);
        if (answeredAt.containsKey(peer)) {
            return true;
        }
        boolean answers = probe.test(peer);
        if (answers) {
            answeredAt.put(peer, now);
        }
        return answers;
    }
}
