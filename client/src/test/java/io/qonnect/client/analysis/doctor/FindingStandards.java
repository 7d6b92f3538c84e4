package io.qonnect.client.analysis.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The rules for every finding. The tests of all checks pass their findings through this class. */
final class FindingStandards {
    private static final Pattern INNER_WORDS = Pattern.compile(
            "(?i)\\b(terms?|epochs?|offsets?|records?|topics?|specs|stranded|copy|copies|wish|wishes|generations?|barriers?|lease|consumer group|dead letters?|inbox)\\b");

    /** Matches a name such as {@code TierMismatch} or {@code UNKNOWN_FIELD}. */
    private static final Pattern CODE = Pattern.compile("\\b([A-Z][a-z]+([A-Z][a-z]+)+|[A-Z]+_[A-Z_]+)\\b");

    /** The names that users know from Kubernetes, and that have the form of a code. */
    private static final Pattern KUBERNETES = Pattern.compile(
            "\\w*(Role|Policy|Job|Set|Map|Class|BackOff|Export|Import|Entry|Rule|Balancer|Claim|Quota|Account)s?\\b");

    private FindingStandards() {}

    /** Returns the findings, after asserting that each is in plain words, and leads to an action and to the runbook. */
    static List<Finding> checked(List<Finding> findings) {
        for (Finding finding : findings) {
            assertThat(innerWords(finding)).as("inner words in %s", finding).isEmpty();
            if (finding.level() != Finding.Level.ok) {
                assertThat(finding.action()).as("action of %s", finding).isNotBlank();
                assertThat(finding.runbook()).as("runbook of %s", finding).isNotNull();
            }
            if (finding.harm() == Harm.down) {
                boolean endsByItself = finding.area() == Finding.Area.applications
                        && String.valueOf(finding.action()).startsWith("Wait");
                assertThat(finding.level())
                        .as("level of %s", finding)
                        .isEqualTo(endsByItself ? Finding.Level.warning : Finding.Level.problem);
                assertThat(finding.impact()).as("impact of %s", finding).isNotNull();
            }
        }
        return findings;
    }

    static List<String> innerWords(Finding finding) {
        Stream<String> impact =
                Stream.ofNullable(finding.impact()).flatMap(parts -> Stream.of(parts.title(), parts.cause()));
        return Stream.concat(Stream.of(finding.found(), finding.action()), impact)
                .filter(Objects::nonNull)
                // commands and settings are quoted as they must be typed
                .map(text -> KUBERNETES.matcher(text.replaceAll("`[^`]*`", "")).replaceAll(""))
                .flatMap(text -> Stream.concat(
                        INNER_WORDS.matcher(text).results(), CODE.matcher(text).results()))
                .map(MatchResult::group)
                .toList();
    }
}
