package io.qonnect.testbed.mutant;

import io.qonnect.admission.document.LocatedValue;
import io.qonnect.admission.document.StrictDocumentParser;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;

/** Reads {@code mutants.yaml}, which lists the deliberate bugs that the simulation must detect. */
public final class MutantDefinitionReader {
    private MutantDefinitionReader() {}

    /** Returns all mutants in the order of the table. */
    public static List<Mutant> read() {
        try (InputStream in = MutantDefinitionReader.class.getResourceAsStream("/mutants.yaml")) {
            if (in == null) {
                throw new IllegalStateException("mutants.yaml is not on the class path");
            }
            return StrictDocumentParser.read(in.readAllBytes()).orElseThrow().items().stream()
                    .map(MutantDefinitionReader::mutant)
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Mutant mutant(LocatedValue entry) {
        return new Mutant(
                text(entry, "name"),
                text(entry, "breaks"),
                entry.field("scenario")
                        .map(name -> Detector.valueOf(name.value().asText()))
                        .orElse(Detector.faults),
                text(entry, "foundBy"),
                Long.parseLong(text(entry, "seed")),
                field(entry, "patches").items().stream()
                        .map(MutantDefinitionReader::patch)
                        .toList());
    }

    private static Patch patch(LocatedValue entry) {
        return new Patch(
                text(entry, "source"),
                text(entry, "find").strip(),
                text(entry, "put").strip());
    }

    private static String text(LocatedValue entry, String name) {
        return field(entry, name).value().asText();
    }

    private static LocatedValue field(LocatedValue entry, String name) {
        return entry.field(name)
                .orElseThrow(() -> new IllegalStateException("mutants.yaml, line " + entry.line() + ": no " + name));
    }
}
