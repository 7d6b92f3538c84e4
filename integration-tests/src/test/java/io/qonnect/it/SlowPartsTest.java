package io.qonnect.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks {@code .ci/parts}, since no job of the workflow would run a slow class that the file leaves out. */
class SlowPartsTest {
    private static final Pattern SLOW_TAG = Pattern.compile("@Tag\\(\"slow\"\\)");

    private record ClassPattern(String part, String text) {
        /** Matches as Surefire does, for which two stars also stand for no folder at all. */
        boolean matches(Path source) {
            return source.getFileSystem()
                    .getPathMatcher("glob:**/" + text.replace("**/", "{,**/}") + ".java")
                    .matches(source);
        }
    }

    @Test
    void everySlowClassIsInOnePart() throws IOException {
        List<ClassPattern> patterns = patterns();

        assertThat(slowClasses())
                .isNotEmpty()
                .allSatisfy(source -> assertThat(patterns)
                        .as("the parts of %s in .ci/parts", source)
                        .filteredOn(pattern -> pattern.matches(source))
                        .hasSize(1));
    }

    @Test
    void everyPatternNamesASlowClass() throws IOException {
        List<Path> sources = slowClasses();

        assertThat(patterns())
                .filteredOn(pattern -> sources.stream().noneMatch(pattern::matches))
                .isEmpty();
    }

    private static List<ClassPattern> patterns() throws IOException {
        return Files.readAllLines(Path.of("../.ci/parts")).stream()
                .filter(line -> !line.startsWith("#"))
                .map(line -> List.of(line.split(" +")))
                .flatMap(words -> words.stream().skip(1).map(text -> new ClassPattern(words.get(0), text)))
                .toList();
    }

    private static List<Path> slowClasses() throws IOException {
        List<Path> slow = new ArrayList<>();
        Matcher module = Pattern.compile("<module>(.+?)</module>").matcher(Files.readString(Path.of("../pom.xml")));
        while (module.find()) {
            try (Stream<Path> files = Files.walk(Path.of("..", module.group(1), "src/test/java"))) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    if (SLOW_TAG.matcher(Files.readString(file)).find()) {
                        slow.add(file);
                    }
                }
            }
        }
        return slow;
    }
}
