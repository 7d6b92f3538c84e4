package io.qonnect.gateway.console;

import io.qonnect.kb.record.Sha256;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The console's page and the files that the page refers to, prepared for serving without a JavaScript bundler. The
 * files' paths contain a hash of their content, so that browsers can cache the files. The page lists the modules of
 * the overview, so that browsers fetch them in parallel instead of one import after another. Other pages are imported
 * when they are first shown.
 */
public final class ConsoleBundle {
    public static final String ASSETS = "/assets/";

    private static final String PAGE = "index.html";
    private static final String RELATIVE_PATH = "(\\.\\.?/[\\w./-]+)['\"]";
    private static final Pattern STATIC_REFERENCE = Pattern.compile("(?:from '|href=\"|src=\")" + RELATIVE_PATH);
    private static final Pattern ANY_REFERENCE =
            Pattern.compile("(?:from '|href=\"|src=\"|await import\\('|import '|new URL\\(')" + RELATIVE_PATH);

    private final Map<String, Asset> assets = new HashMap<>();
    private final String version;
    private final String importMap;
    private final Asset page;

    private ConsoleBundle() {
        Map<String, String> texts = readPage(ANY_REFERENCE);
        BundledModule.ALL.forEach(library -> texts.put(library.file(), library.text()));
        version = sha256(texts.toString()).substring(0, 16);
        texts.remove(PAGE);
        texts.forEach((name, text) -> assets.put(name, new Asset(name, text)));
        importMap = BundledModule.ALL.stream()
                .map(library -> "\"" + library.name() + "\":\"" + prefix() + library.file() + "\"")
                .collect(Collectors.joining(",", "{\"imports\":{", "}}"));
        String preloads = Stream.concat(
                        BundledModule.ALL.stream()
                                .filter(BundledModule::preloaded)
                                .map(BundledModule::file),
                        readPage(STATIC_REFERENCE).keySet().stream().filter(name -> name.endsWith(".js")))
                .map(name -> "\n<link rel=\"modulepreload\" href=\"./" + name + "\">")
                .collect(Collectors.joining());
        page = new Asset(
                PAGE,
                resource("console/" + PAGE)
                        .replace("<!-- modules -->", "<script type=\"importmap\">" + importMap + "</script>" + preloads)
                        .replace("=\"./", "=\"" + prefix()));
    }

    /** Reads the console from the class path; fails if a file refers to one that is missing. */
    public static ConsoleBundle read() {
        return new ConsoleBundle();
    }

    /** Returns the page and all files that references of one kind lead to, by name. */
    private static Map<String, String> readPage(Pattern references) {
        Map<String, String> texts = new LinkedHashMap<>();
        loadWithReferences(PAGE, references, texts);
        return texts;
    }

    private static void loadWithReferences(String name, Pattern references, Map<String, String> texts) {
        if (texts.containsKey(name)) {
            return;
        }
        String text = resource("console/" + name);
        texts.put(name, text);
        for (Matcher reference = references.matcher(text); reference.find(); ) {
            loadWithReferences(URI.create(name).resolve(reference.group(1)).getPath(), references, texts);
        }
    }

    public Asset page() {
        return page;
    }

    /** Returns the file at {@code /assets/VERSION/NAME}. The version in the path is ignored. */
    public Optional<Asset> asset(String path) {
        return Optional.ofNullable(assets.get(path.substring(path.indexOf('/', ASSETS.length()) + 1)));
    }

    /** A hash of all files. */
    public String version() {
        return version;
    }

    /** The path prefix of this version's files. */
    public String prefix() {
        return ASSETS + version + "/";
    }

    /**
     * Returns the Content Security Policy. The page may load only from its own origin, may run no inline script except
     * its import map, and may not parse text as markup.
     */
    public String contentPolicy() {
        return "default-src 'none'; script-src 'self' 'sha256-"
                + Base64.getEncoder().encodeToString(HexFormat.of().parseHex(sha256(importMap)))
                + "'; style-src 'self'; img-src 'self'; connect-src 'self'; base-uri 'none'; form-action 'none';"
                + " frame-ancestors 'none'; require-trusted-types-for 'script'; trusted-types 'none'";
    }

    static String resource(String name) {
        try (InputStream in = ConsoleBundle.class.getResourceAsStream("/" + name)) {
            if (in == null) {
                throw new IllegalStateException("The console needs " + name + ", which is not on the class path.");
            }
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    private static String sha256(String text) {
        return Sha256.hex(text.getBytes(StandardCharsets.UTF_8));
    }
}
