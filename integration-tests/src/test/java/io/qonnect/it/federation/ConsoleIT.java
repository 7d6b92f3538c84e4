package io.qonnect.it.federation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.client.backup.Backup;
import io.qonnect.it.console.Browser;
import io.qonnect.it.operations.Operator;
import io.qonnect.kb.event.Event;
import io.qonnect.kb.fixture.TestRecords;
import io.qonnect.kb.history.HistoryRecord;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.quantity.EstimatedConsumption;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.topic.Topics;
import io.qonnect.testbed.kubernetes.ApiResource;
import io.qonnect.testbed.kubernetes.ClusterApiClient;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;

/** One visit to the console, in Chromium. The steps build on each other, so that the application is placed only once. */
@OnFleet
@Tag("ordered")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ConsoleIT {
    private static final String MARKUP = "<img src=x class=injected> \"a\" 'b' &amp;\n</td><b class=injected>";
    private static final String MARKUP_SHOWN = MARKUP.replace('\n', ' ');

    private final Fleet fleet = Fleet.shared();
    private final App shop = App.named("console-shop")
            .component("db", "edge")
            .component("web", "cloud")
            .consuming("db");
    private final App giant =
            App.named("console-giant").component("solver", "fog").cpu("4000");
    private final String token = UUID.randomUUID().toString();
    private Browser browser;
    private FleetGateway gateway;

    @BeforeAll
    void start(@TempDir Path folder) throws Exception {
        browser = new Browser();
        fleet.publish(giant);
        fleet.publishServing(shop, 2);
        gateway = FleetGateway.withToken(folder, token);
        browser.open(gateway.address());
    }

    @AfterEach
    void pageIsSound() {
        assertThat(browser.errors()).isEmpty();
        assertThat(browser.count(".injected")).isZero();
    }

    @AfterAll
    void stop() {
        fleet.end(shop);
        fleet.end(giant);
        if (gateway != null) {
            gateway.close();
        }
        if (browser != null) {
            browser.close();
        }
    }

    @Test
    @Order(1)
    void saysWhatNeedsMeAndWhatRunsWhere() {
        browser.awaitText("h1", "console-giant", "is down");
        browser.awaitText("[aria-label=Incidents]", "console-giant", "solver", "What to do");
        browser.choose(".overview select", "console-shop/console-shop");
        browser.awaitText("[data-cluster=edge-energy]", "db");
        browser.awaitText("[data-cluster=cloud-energy]", "web");
        browser.patiently().until(() -> browser.count(".arrows .call") == 1);
        browser.assertAccessible();
    }

    @Test
    @Order(2)
    void saysWhyThereAndWhyNotElsewhere() {
        browser.element("[data-cluster=cloud-energy] .guest").click();
        browser.awaitText(".verdict", "web runs on cloud-energy", "Energy decides");
        browser.choose(".why-not", "edge-cost");
        browser.awaitText(".verdict [role=status]", "tier");

        browser.driver().navigate().refresh();

        browser.awaitText(".verdict [role=status]", "tier");
        browser.awaitText(".score", "cloud-energy", "cloud-cost");
        browser.awaitText(".ruled-out", "in another tier", "edge-cost");
        browser.assertAccessible();
    }

    @Test
    @Order(3)
    void changesWeightsAfterLoginAndPreview() {
        browser.click("Change weights");
        browser.click("Sign in");
        browser.element("[type=password]").sendKeys(token, Keys.ENTER);
        // the preview needs no login, so it may appear while the login still covers the sliders
        await().until(() -> browser.count("[type=password]") == 0);
        browser.awaitText(".preview", "nothing would move");
        browser.element("[name=cost]").sendKeys(Keys.END);
        browser.element("[name=energy]").sendKeys(Keys.HOME);
        browser.awaitText(".preview[aria-busy=false]", "2 components would move", "cloud-cost", "edge-cost");
        browser.assertAccessible();
        assertThat(fleet.present(shop.name()).get("web")).containsExactly("cloud-energy");

        browser.click("Apply weights");

        fleet.awaitPlaced(shop.name(), Map.of("web", "cloud-cost", "db", "edge-cost"));
        browser.awaitText(".verdict", "web runs on cloud-cost");
    }

    @Test
    @Order(4)
    void saysWhatMovedAndWhy() {
        browser.click("Placement");
        browser.click("web on cloud-cost");
        browser.awaitText("[aria-label=Timeline] footer", "web on cloud-cost", "Cost decides");
        browser.click("Use the dark theme");
        browser.assertAccessible();
        browser.click("Overview");
        // The titles of the groups vary: a move that waits for a late heartbeat of its destination counts as a move
        // to a better cluster, and not as a change of the application.
        browser.element("[aria-label='What moved'] summary");
        browser.run("document.querySelectorAll('details.group').forEach((group) => group.open = true)");
        browser.awaitText("[aria-label='What moved']", "console-shop / web cloud-energy cloud-cost");
        browser.click("All moves");
        browser.awaitText("tbody", "console-shop / web cloud-energy cloud-cost", "Cost decides");
    }

    @Test
    @Order(5)
    void saysWhatItSaved() {
        // The test writes a usage total itself, because Streams writes totals only every five minutes.
        HistoryRecord.Total total = TestRecords.total(
                AppKey.parse("console-past"),
                300,
                new EstimatedConsumption(Map.of("EUR", 30.0), 2500.0, null),
                new EstimatedConsumption(Map.of("EUR", 40.0), 2000.0, null),
                Map.of());
        fleet.send(Topics.HISTORY, "console-past", Json.bytes(new HistoryRecord(Instant.now(), null, List.of(total))));

        browser.click("Savings");

        browser.awaitText("tbody", "console-past 0", "10 EUR saved 25 %", "500 Wh more 25 %");
    }

    @Test
    @Order(6)
    void findsAClusterAndAsksWhatIfItIsLost() {
        browser.press("/");
        browser.element("[role=combobox]").sendKeys("cloud-cos", Keys.ENTER);
        browser.awaitText("[aria-label='What runs here']", "console-shop / web");
        browser.click("lost");
        browser.awaitText("[aria-label=Answer]", "would move", "console-shop / web cloud-cost");
        browser.assertAccessible();
        browser.click("Close");
    }

    @Test
    @Order(7)
    void keepsMarkupQuotesAndLineBreaksAsText() {
        String key = "console-shop/console-shop";
        Event event = Event.of(Instant.now(), Event.Severity.Warning, "Noted", MARKUP, key, "web", null, MARKUP);
        fleet.send(Topics.EVENTS, key, Json.bytes(event));
        browser.click("Events");
        browser.awaitText("tbody", MARKUP_SHOWN);

        browser.click("Search");
        browser.paste("[role=combobox]", MARKUP_SHOWN);
        browser.awaitText("dialog", MARKUP_SHOWN);
        browser.click("Close");

        browser.click("Applications");
        browser.click("Publish");
        ObjectNode marked = (ObjectNode) Yaml.tree(shop.json());
        marked.withObject("/metadata").put("name", MARKUP);
        browser.paste("textarea", marked.toString());
        browser.awaitText("[role=alert]", "<img src=x");
        assertThat(browser.element("[role=alert]").getText())
                .containsOnlyOnce("metadata.name")
                .containsOnlyOnce("ine 1");
        marked.withObject("/metadata").put("name", shop.name());
        marked.withObject("/spec/components/0/manifests/0/metadata/annotations").put("note", MARKUP);
        browser.paste("textarea", marked.toString());
        browser.awaitText("dialog pre", "<img src=x class=injected>");
        assertThat(browser.count(".injected")).isZero();
        browser.click("Publish");
        browser.click("Versions");
        browser.awaitText("pre", "<img src=x class=injected>");
    }

    @Test
    @Order(7)
    void showsPodsAndKeepsTheirLastWordsAsText() {
        browser.open(gateway.address() + "/applications/console-shop/console-shop");
        browser.element("a[href$='/components/web']").click();
        browser.awaitText(".copy", "Deployment web", "Running", "-n console-shop logs web-");

        for (ClusterApiClient cluster : fleet.views()) {
            for (JsonNode pod : cluster.list(ApiResource.PODS, shop.name(), "app=web")) {
                ObjectNode patch = Json.mapper().createObjectNode();
                patch.putObject("status")
                        .set(
                                "containerStatuses",
                                pod.at("/status/containerStatuses").deepCopy());
                patch.withObject("/status/containerStatuses/0/lastState/terminated")
                        .put("exitCode", 1)
                        .put("message", MARKUP);
                cluster.patchStatus(
                        ApiResource.PODS, shop.name(), pod.at("/metadata/name").asText(), patch);
            }
        }

        browser.awaitText(".pod", "<img src=x class=injected>", "--previous");
        browser.assertAccessible();
    }

    @Test
    @Order(7)
    void keepsTheLabelsOfAClusterAsText() {
        Operator operator = new Operator(fleet.federation().bootstrapServers());
        JsonNode registration = Json.mapper()
                .valueToTree(Backup.parse(operator.run("backup")).clusters().get(0));
        String cluster = registration.path("name").asText();
        JsonNode marked = registration.deepCopy();
        marked.withObject("/labels").put("note", MARKUP);
        fleet.send(Topics.CLUSTERS, cluster, Json.bytes(marked));

        browser.open(gateway.address() + "/clusters/" + cluster);

        browser.awaitText(".chips", "note=<img src=x class=injected>");
        assertThat(browser.count(".injected")).isZero();
        fleet.send(Topics.CLUSTERS, cluster, Json.bytes(registration));
    }

    @Test
    @Order(7)
    void saysWhichInputIsIgnored() {
        Operator operator = new Operator(fleet.federation().bootstrapServers());

        assertThat(operator.attempt("publish-reading", "--cluster", "edge-cost", "carbon.intensity", "90 g/kWh")
                        .err())
                .contains("is ignored in edge-cost");
        assertThat(operator.attempt("set", "cluster", "edge-cost", "distance.nowhere=5 ms")
                        .err())
                .contains("names nowhere");
        operator.run("set", "cluster", "edge-cost", "distance.nowhere=");
        assertThat(operator.attempt("set", "qos", shop.name(), "water.usage=1", "--dry-run=server")
                        .err())
                .contains("The weight of water.usage has no effect");
        browser.open(gateway.address() + "/clusters/edge-cost");

        browser.awaitText("main", "from source command-line is ignored in edge-cost", "Ignored: 90");
        browser.assertAccessible();
    }

    @Test
    @Order(8)
    @Tag("slow")
    void rollsBackAndCordonsAfterPreviews() {
        browser.open(gateway.address() + "/applications/console-shop/console-shop/versions");
        browser.element("li:nth-child(2) > .version-entry").click();
        browser.click("Roll back to this");
        browser.awaitText(".preview", "cloud-cost");
        browser.click("Roll back");
        fleet.awaitPlaced(shop.name(), Map.of("web", "cloud-cost", "db", "edge-cost"));

        browser.open(gateway.address() + "/clusters/cloud-cost?do=drain");
        browser.awaitText(".preview", "would move", "console-shop / web");
        browser.click("Cancel");
        for (String change : List.of("Cordon", "Uncordon")) {
            browser.click(change);
            browser.awaitText(".preview", "per hour");
            browser.click(change);
            browser.awaitText(".page-head .status", change.equals("Cordon") ? "Cordoned" : "Ready");
        }
    }

    @Test
    @Order(9)
    @Tag("slow")
    void everyViewIsAccessibleInBothThemesAndOnAPhone() {
        String application = "/applications/console-shop/console-shop";
        List<String> views = List.of(
                "/",
                "/?if=lost:cloud-cost&if=weights:console-shop/console-shop:energy=1",
                "/applications",
                "/applications?do=publish",
                application,
                application + "?do=delete",
                application + "/components/web",
                application + "/why/web",
                application + "/versions",
                application + "/events",
                "/applications/console-giant/console-giant/why",
                "/applications/none/none",
                "/clusters",
                "/clusters/cloud-cost",
                "/tenants",
                "/sources",
                "/moves",
                "/events",
                "/savings");
        for (String view : views) {
            browser.open(gateway.address() + view);
            browser.element("h1");
            for (String theme : List.of("light", "dark")) {
                browser.run("document.documentElement.dataset.theme = arguments[0]", theme);
                browser.assertAccessible();
            }
            browser.width(375);
            browser.assertAccessible();
            browser.width(0);
            pageIsSound();
        }
    }
}
