package io.qonnect.client.changes.input;

import io.qonnect.kb.problem.ErrorCodes;
import io.qonnect.kb.problem.Problem;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Formats problems for the user; problems with the same cause are reported once. */
public final class InputProblemFormatter {
    private InputProblemFormatter() {}

    static Problem ofApplication(String file) {
        return new Problem(
                ErrorCodes.NO_MANIFEST,
                "",
                0,
                0,
                "is an application already, with a name, tiers and weights of its own",
                "only manifests are put into a new one",
                "Publish it alone, without --name, --tier and the other options for manifests",
                file);
    }

    static Problem ofKustomization(String file) {
        return new Problem(
                ErrorCodes.NO_MANIFEST,
                "",
                0,
                0,
                "is a Kustomization",
                "kubectl renders one that is called kustomization.yaml",
                "Rename it, and publish its folder",
                file);
    }

    static Problem noObjectsProblem() {
        return Problem.ofDocument(
                ErrorCodes.VALUE,
                "would have no object",
                "Namespaces, files without a kind, and what --without and --hooks name are left out",
                "Give manifests of what is to run");
    }

    /** Whether the input is plain manifests, from which an application can be built. */
    public static boolean isPlainManifests(List<Problem> problems) {
        return problems.stream().anyMatch(p -> p.code().equals(ErrorCodes.MANIFEST));
    }

    /**
     * Returns one sentence per problem. If several objects have a wrong namespace, only the first of these problems is
     * written out, and the others are counted.
     */
    public static List<String> sentences(List<Problem> problems) {
        List<String> all = new ArrayList<>();
        int sameNamespace = 0;
        for (Problem problem : problems) {
            if (!problem.code().equals(ErrorCodes.FOREIGN_NAMESPACE) || sameNamespace++ == 0) {
                all.add(problem.sentence());
            }
        }
        if (sameNamespace > 1) {
            all.add("The same applies to " + (sameNamespace - 1)
                    + " more objects, as when a chart was rendered for another namespace. Render it for this one, with"
                    + " helm template --namespace, or give the chart itself to publish -f.");
        }
        return all;
    }

    /** Returns a problem that explains why a file cannot be read, and what to do. */
    public static Problem unreadable(Path file, IOException cause) {
        String name = file.toString();
        if (name.matches("(https?|oci):/.*")) {
            String address = name.replaceFirst(":/+", "://");
            String fetch = name.startsWith("oci") ? "helm pull " : "curl -fsSLO ";
            return missing(address, "is on the web", "Fetch it first: " + fetch + address);
        }
        String found = cause instanceof NoSuchFileException ? "is not there" : "cannot be read";
        return missing(name, found, "Check its name and rights");
    }

    private static Problem missing(String file, String found, String fix) {
        return new Problem(ErrorCodes.NO_FILE, "", 0, 0, found, "it must be a readable file", fix, file);
    }
}
