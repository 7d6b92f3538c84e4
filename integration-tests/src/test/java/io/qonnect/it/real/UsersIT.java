package io.qonnect.it.real;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.testbed.kubernetes.ApiResource;
import io.qonnect.testbed.kubernetes.ClusterApiClient;
import io.qonnect.testbed.real.RealCluster;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Checks what users of Bookinfo see while it is placed, moved and loses its cluster. The tests build on each other to
 * save time.
 */
@NeedsRealNodes
@Tag("slow")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class UsersIT {
    private static final String ENERGY = "fog-energy";
    private static final String PERFORMANCE = "cloud-performance";

    private static RealFederation real;
    private static BookinfoTraffic bookinfo;

    @BeforeAll
    static void start() throws IOException {
        real = RealFederation.start(2);
        bookinfo = new BookinfoTraffic(real);
    }

    @AfterAll
    static void end() {
        if (bookinfo != null) {
            bookinfo.close();
        }
        if (real != null) {
            real.close();
        }
    }

    @Test
    @Order(1)
    void areServedFromBestCluster() {
        assertThat(bookinfo.clustersOf("productpage-v1")).containsExactly(ENERGY);
        assertThat(bookinfo.clustersOf("ratings-v1")).containsExactly("edge-cost");
        assertThat(bookinfo.users().failed()).isEmpty();
    }

    /**
     * Drains the node of an agent, and expects no failed request. The application's pods run on other nodes, because
     * evicting a pod that has no second replica would always fail requests.
     */
    @Test
    @Order(2)
    void noticeNothingWhenAgentNodeIsDrained() {
        long lost = lostClusters();
        RealCluster cluster = real.federation().real().cluster(PERFORMANCE);
        String node = real.federation()
                .real()
                .pod("agent-" + PERFORMANCE)
                .pod()
                .orElseThrow()
                .at("/spec/nodeName")
                .asText();
        cluster.drain(node);
        real.federation().real().pod("agent-" + PERFORMANCE).awaitReady();
        assertThat(lostClusters()).isEqualTo(lost);
        assertThat(bookinfo.users().failed()).isEmpty();
        cluster.uncordon(node);
    }

    private static long lostClusters() {
        return real.run("events")
                .lines()
                .filter(line -> line.contains("ClusterLost"))
                .count();
    }

    @Test
    @Order(3)
    void noticeNothingOfAMove() {
        List<String> caller = callerAtEdge();
        real.run("publish", "-f", bookinfo.connected().file("edge", "cloud, fog"));
        bookinfo.wish("performance");
        real.await(
                "the old copies are gone",
                () -> bookinfo.clustersOf("productpage-v1").equals(List.of(PERFORMANCE)));
        assertThat(bookinfo.users().failed()).isEmpty();

        // expectation: reviews has moved into its caller's cluster, and ratings has moved out of its caller's cluster
        real.await(
                "the providers have left the fog",
                () -> real.federation()
                        .member(ENERGY)
                        .view()
                        .list(ApiResource.SERVICES, ConnectedBookinfo.NAME, null)
                        .isEmpty());
        assertThat(bookinfo.connected().users().takeSummary().failed()).isEmpty();
        assertThat(callerAtEdge()).isEqualTo(caller);
        assertThat(real.run("describe", "app", ConnectedBookinfo.NAME))
                .containsPattern("productpage\\S* +edge-cost +reviews +edge-cost +same cluster")
                .containsPattern("reviews\\S* +edge-cost +ratings +cloud-performance +pod addresses +[0-9.]+ ms");
    }

    /** Returns the uid of productpage's pod, and the address by which it calls reviews. */
    private static List<String> callerAtEdge() {
        ClusterApiClient edge = real.federation().member("edge-cost").view();
        return List.of(
                edge.list(ApiResource.PODS, ConnectedBookinfo.NAME, "app=productpage")
                        .get(0)
                        .at("/metadata/uid")
                        .asText(),
                edge.get(ApiResource.SERVICES, ConnectedBookinfo.NAME, "reviews")
                        .orElseThrow()
                        .at("/spec/clusterIP")
                        .asText());
    }

    @Test
    @Order(4)
    void areServedAgainWhenTheirClusterIsLost() {
        real.federation().killCluster(PERFORMANCE);
        real.await(
                "another cluster serves",
                () -> bookinfo.clustersOf("productpage-v1").size() == 1);
        bookinfo.awaitCalm();
        bookinfo.users(); // prints how long users got no answer
        bookinfo.awaitCalm();
        assertThat(bookinfo.users().failed()).isEmpty();
        bookinfo.connected().users().awaitAnswer(Duration.ofMinutes(2));
    }
}
