package io.qonnect.cli.command.inspect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.qonnect.cli.command.ReleasedOutputTest;
import io.qonnect.cli.page.ResourceListings;
import io.qonnect.client.status.AppStatus;
import io.qonnect.client.store.TopicRecord;
import io.qonnect.kb.application.Application;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.topic.Topics;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** Lists the applications that were recorded from a release. */
class ListingCommandTest {
    private static final AppKey LEDGER = AppKey.parse("books/ledger");
    private static final ListedKind<AppStatus> APPS =
            ListedKind.ofApplications("app", ResourceListings.APPS, AppStatus::application, null);

    private final GetCommand get = new GetCommand();
    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @BeforeEach
    void readRecords() throws IOException {
        ReleasedOutputTest.records(Path.of("src/test/released/dc45c84b")).forEach(get.view::accept);
    }

    private String list(String line, Runnable poll) {
        new CommandLine(get)
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(err))
                .parseArgs(line.split(" "));
        get.show(APPS, get.more, poll);
        return out.toString();
    }

    private void labelLedger(String team) {
        Wish wish = Objects.requireNonNull(get.view.wishes().get(LEDGER));
        long generation = wish.generation() + 1000;
        Application labelled =
                new Application(LEDGER, wish.wanted().orElseThrow().withLabels(Map.of("team", team)));
        get.view.accept(TopicRecord.withoutHeaders(
                Topics.APPLICATIONS, 0, generation, 0, LEDGER.toString(), Json.bytes(labelled.wish(generation))));
    }

    @ParameterizedTest
    @CsvSource({
        "apps ledger, books/ledger",
        "apps app/ledger hello, books/ledger hello/hello",
        "apps -n books, books/ledger",
        "apps -l team=retail, books/ledger",
        "apps -l !team --sort-by=.status.state, thirsty/thirsty bookinfo/bookinfo entry/entry hello/hello"
    })
    void selectsAndSorts(String line, String listed) {
        labelLedger("retail");
        assertThat(list(line + " -o name", () -> {}).replace("application/", "").lines())
                .containsExactly(listed.split(" "));
    }

    @Test
    void namesTheNamespaceInWhichAnApplicationIs() {
        assertThatThrownBy(() -> list("apps ledger -n retail", () -> {})).hasMessageEndingWith("books/ledger.");
    }

    @Test
    void aWatchFollowsLabelsIntoAndOutOfTheSelection() {
        Iterator<String> teams = List.of("retail", "tills", "bank").iterator();
        String rows = list("apps -w --no-headers -l team,team!=bank --show-labels", () -> {
            labelLedger(teams.next());
            if (!teams.hasNext()) {
                Thread.currentThread().interrupt();
            }
        });

        assertThat(Thread.interrupted()).isTrue();
        assertThat(rows.lines())
                .satisfiesExactly(
                        row -> assertThat(row).startsWith("books/ledger").contains("team=retail"),
                        row -> assertThat(row).contains("team=tills"));
        assertThat(err.toString()).contains("application/books/ledger is gone.");
    }
}
