package io.qonnect.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks that links in the documentation, and references to it in the code, have a target. */
class DocumentationTest {
    private static final Path ROOT = Path.of("..").toAbsolutePath().normalize();
    private static final Path RELEASED_LINKS = ROOT.resolve("cli/src/test/resources/released-links.txt");
    private static final Pattern LINK = Pattern.compile("\\]\\((?!https?:)([^)#\\s]*)(?:#([^)\\s]+))?\\)");
    private static final Pattern PAGE = Pattern.compile("(?<![\\w/.-])(docs/[\\w/-]+\\.md)(?:#([\\w-]+))?");
    private static final Pattern TEST_CLASS = Pattern.compile("`([A-Z]\\w*[a-z]\\w*(?:Test|IT))\\b");
    private static final Pattern SOURCE = Pattern.compile(".*\\.(java|json|pml|tpl|txt|xml|yaml)|Dockerfile|qonnect");

    private final List<Path> files = files();

    @Test
    void linksInDocumentationHaveTargets() {
        assertThat(pages().flatMap(page -> missing(page, LINK, Objects.requireNonNull(page.getParent()))))
                .isEmpty();
    }

    @Test
    void pagesNamedInCodeExist() {
        Stream<Path> sources = files.stream()
                .filter(f -> SOURCE.matcher(f.getFileName().toString()).matches());
        assertThat(sources.flatMap(source -> missing(source, PAGE, ROOT))).isEmpty();
    }

    @Test
    void linksOfReleasesStillHaveTargets() {
        assertThat(missing(RELEASED_LINKS, PAGE, ROOT)).isEmpty();
    }

    /** The site takes its sidebar from the index. A page that only forwards a released link needs no entry. */
    @Test
    void indexListsEveryPage() {
        Path docs = ROOT.resolve("docs");
        String index = read(docs.resolve("README.md"));
        String released = read(RELEASED_LINKS);

        assertThat(pages().filter(page -> page.startsWith(docs))
                        .map(page -> docs.relativize(page).toString())
                        .filter(page -> !index.contains("](" + page + ")") && !released.contains("docs/" + page)))
                .containsExactly("README.md");
    }

    @Test
    void everyTaskHasPrerequisitesStepsACheckAndAWayBack() {
        assertThat(pages().filter(page -> page.startsWith(ROOT.resolve("docs/tasks"))))
                .isNotEmpty()
                .allSatisfy(page -> assertThat(read(page).lines().filter(line -> line.startsWith("## ")))
                        .as(page.toString())
                        .containsSubsequence("## Prerequisites", "## Steps", "## Check the result")
                        .containsAnyOf("## Undo", "## Downgrade"));
    }

    @Test
    void testsNamedInPagesExist() {
        Set<String> names = files.stream()
                .map(f -> f.getFileName().toString())
                .filter(name -> name.endsWith(".java"))
                .map(name -> name.replace(".java", ""))
                .collect(Collectors.toSet());
        List<String> named = pages().flatMap(page -> matches(page, TEST_CLASS))
                .map(m -> m.group(1))
                .toList();
        assertThat(named).isNotEmpty();
        assertThat(named.stream().filter(name -> !names.contains(name))).isEmpty();
    }

    private Stream<Path> pages() {
        return files.stream().filter(f -> f.toString().endsWith(".md"));
    }

    /**
     * Returns the links of a file that have no target, each with the file's name. Group 1 of the pattern is a path
     * relative to the folder, group 2 a heading.
     */
    private static Stream<String> missing(Path file, Pattern links, Path folder) {
        return matches(file, links)
                .filter(link -> {
                    Path target = link.group(1).isEmpty() ? file : folder.resolve(link.group(1));
                    return !Files.exists(target)
                            || (link.group(2) != null && !anchors(target).contains(link.group(2)));
                })
                .map(link -> ROOT.relativize(file) + ": " + link.group());
    }

    /** Returns the anchors that GitHub generates for the headings of a page. */
    private static Set<String> anchors(Path page) {
        return read(page)
                .lines()
                .filter(line -> line.matches("#+ .*"))
                .map(line -> line.replaceFirst("#+ ", "").strip().toLowerCase(Locale.ROOT))
                .map(heading -> heading.replaceAll("[^\\p{L}\\p{N} _-]", "").replace(' ', '-'))
                .collect(Collectors.toSet());
    }

    private static Stream<MatchResult> matches(Path file, Pattern pattern) {
        return pattern.matcher(read(file)).results();
    }

    private static String read(Path file) {
        try {
            return Files.readString(file, StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new AssertionError(file + " cannot be read", e);
        }
    }

    /** Returns all files of the project except build output. */
    private static List<Path> files() {
        List<Path> found = new ArrayList<>();
        try {
            Files.walkFileTree(ROOT, new SimpleFileVisitor<>() {
                @Override
                public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
                    String name = folder.getFileName().toString();
                    return !folder.equals(ROOT) && (name.startsWith(".") || name.equals("target"))
                            ? FileVisitResult.SKIP_SUBTREE
                            : FileVisitResult.CONTINUE;
                }

                @Override
                public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                    found.add(file);
                    return FileVisitResult.CONTINUE;
                }
            });
        } catch (IOException e) {
            throw new AssertionError(ROOT + " cannot be listed", e);
        }
        return found;
    }
}
