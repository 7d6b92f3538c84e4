package io.qonnect.agent.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.link.ProbePeers;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RecentAnswerCacheTest {
    @Test
    void keepsAnAnswerForOneIntervalAndSilenceNotAtAll() {
        Iterator<Boolean> answers = List.of(true, false, true).iterator();
        RecentAnswerCache cache = new RecentAnswerCache(Duration.ofNanos(60), peer -> answers.next());

        assertThat(Stream.of(0, 59, 60, 61).map(now -> cache.answers(ProbePeers.Peer.at("example.org:80"), now)))
                .containsExactly(true, true, false, true);
    }
}
