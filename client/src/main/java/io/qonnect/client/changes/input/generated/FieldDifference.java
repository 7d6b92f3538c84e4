package io.qonnect.client.changes.input.generated;

import io.qonnect.admission.application.GeneratedValue;
import io.qonnect.admission.generated.ObjectField;
import io.qonnect.kb.application.ObjectIds;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The texts that one field has in two renderings of a chart. */
record FieldDifference(String place, ObjectField field, String first, String second) {
    /** The length from which two random texts rarely agree by chance. */
    private static final int FIXED_LENGTH = 3;

    /** The length from which a random word in two values shows that they have one origin. */
    private static final int DISTINCT_LENGTH = 8;

    /** Keeps the annotation small, which repeats the fixed text of lines. */
    private static final int MAX_LINE_LENGTH = 300;

    private static final Pattern WORD = Pattern.compile("\\p{Alnum}{" + FIXED_LENGTH + ",}");

    /** Matches what changes within seconds: a time of day, Go's monotonic clock, and the end of a numeric timestamp. */
    private static final Pattern TIME =
            Pattern.compile("\\d\\d:\\d\\d:\\d\\d(\\.\\d+)?|m=\\+[\\d.]+|(?<=\\d{7})[T_-]?\\d{3,}");

    static FieldDifference of(String place, ObjectField first, ObjectField second) {
        return new FieldDifference(
                place,
                first,
                first.text().orElse(first.value().asText()),
                second.text().orElse(second.value().asText()));
    }

    static Set<String> words(String text) {
        return WORD.matcher(text).results().map(MatchResult::group).collect(Collectors.toCollection(HashSet::new));
    }

    Set<String> generatedWords() {
        Set<String> words = words(first);
        words.removeAll(words(second));
        return words;
    }

    /** Whether the texts differ only in the time of rendering. Renderings within one second would not show that. */
    boolean isOnlyTime() {
        return !first.equals(second)
                && TIME.matcher(first)
                        .replaceAll("")
                        .equals(TIME.matcher(second).replaceAll(""));
    }

    boolean hasFixedText() {
        String one = first.strip().replace("=", "");
        String other = second.strip().replace("=", "");
        return one.regionMatches(0, other, 0, FIXED_LENGTH)
                || one.regionMatches(one.length() - FIXED_LENGTH, other, other.length() - FIXED_LENGTH, FIXED_LENGTH)
                || !Collections.disjoint(words(first), words(second));
    }

    /** Returns the lines that differ, if each has one random text within fixed text. A Secret's text is never given out. */
    List<GeneratedValue.Line> lines() {
        String[] one = first.split("\n", -1);
        String[] other = second.split("\n", -1);
        if (field.secret() != null || one.length != other.length) {
            return List.of();
        }
        List<Optional<GeneratedValue.Line>> lines = IntStream.range(0, one.length)
                .filter(i -> !one[i].equals(other[i]))
                .mapToObj(i -> line(one[i], other[i]))
                .toList();
        return lines.contains(Optional.<GeneratedValue.Line>empty())
                ? List.of()
                : lines.stream().flatMap(Optional::stream).toList();
    }

    private Optional<GeneratedValue.Line> line(String one, String other) {
        if (one.length() != other.length() || one.length() > MAX_LINE_LENGTH) {
            return Optional.empty();
        }
        int[] differing = IntStream.range(0, one.length())
                .filter(i -> one.charAt(i) != other.charAt(i))
                .toArray();
        // two random words may begin or end alike
        String before = one.substring(0, differing[0]).replaceFirst("\\p{Alnum}+$", "");
        String after = one.substring(differing[differing.length - 1] + 1).replaceFirst("^\\p{Alnum}+", "");
        int end = one.length() - after.length();
        FieldDifference middle = new FieldDifference(
                place, field, one.substring(before.length(), end), other.substring(before.length(), end));
        return before.isBlank() || middle.hasFixedText()
                ? Optional.empty()
                : Optional.of(new GeneratedValue.Line(before, after));
    }

    boolean contains(FieldDifference part) {
        return part.first.length() > FIXED_LENGTH && first.contains(part.first) && second.contains(part.second);
    }

    boolean isPem() {
        return first.strip().startsWith("-----BEGIN ") && first.strip().endsWith("-----");
    }

    /** Returns what related values share: random words, or the object and the authority of keys and certificates. */
    Set<String> origins() {
        if (isPem()) {
            return Stream.concat(Stream.of(ObjectIds.of(field.object())), issuer().stream())
                    .collect(Collectors.toSet());
        }
        return generatedWords().stream()
                .filter(word -> word.length() >= DISTINCT_LENGTH)
                .collect(Collectors.toSet());
    }

    private Optional<String> issuer() {
        try {
            var certificate = (X509Certificate) CertificateFactory.getInstance("X.509")
                    .generateCertificate(new ByteArrayInputStream(first.getBytes(StandardCharsets.UTF_8)));
            return Optional.of(certificate.getIssuerX500Principal().getName());
        } catch (CertificateException noCertificate) {
            return Optional.empty();
        }
    }
}
