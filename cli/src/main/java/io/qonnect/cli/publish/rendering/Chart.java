package io.qonnect.cli.publish.rendering;

import io.qonnect.cli.SuggestedCommands;
import io.qonnect.kb.name.AppKey;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A Helm chart, rendered by {@code helm template}.
 *
 * @param path folder or archive of the chart
 * @param values values files; a later file overrides an earlier one
 * @param settings values as for {@code --set}; they override the files
 */
public record Chart(Path path, List<Path> values, List<String> settings) {
    private static final InstalledProgram HELM = new InstalledProgram("helm", "https://helm.sh/docs/intro/install/");

    /**
     * The separator of two templates. A line of three dashes alone is not enough, since it may occur within a block of
     * text; Helm writes the template's name on the next line.
     */
    private static final Pattern TEMPLATE = Pattern.compile("(?m)^---\\n# Source: (.+)\\n");

    /**
     * Files with custom resource definitions, of the chart or its subcharts. Helm installs them before everything else.
     */
    private static final Pattern DEFINITIONS = Pattern.compile("[^/]+(/charts/[^/]+)*/crds/.*");

    /**
     * Renders the chart.
     *
     * @param release namespace and name of the release
     */
    public Rendering render(AppKey release) {
        return render(HELM, release);
    }

    Rendering render(InstalledProgram helm, AppKey release) {
        List<String> arguments = new ArrayList<>(
                List.of("template", "--skip-tests", "--include-crds", "--namespace", release.namespace()));
        values.forEach(file -> arguments.addAll(List.of("--values", file.toString())));
        settings.forEach(setting -> arguments.addAll(List.of("--set", setting)));
        // an absolute path cannot be mistaken for an option or for a chart in a repository
        arguments.addAll(List.of("--", release.name(), path.toAbsolutePath().toString()));
        InstalledProgram.Printed printed = helm.run("the chart " + path, arguments);
        Map<String, String> files = templates(printed.output());
        List<String> remarks = new ArrayList<>(printed.remarks());
        if (files.keySet().removeIf(name -> DEFINITIONS.matcher(name).matches())) {
            remarks.add("Left out: definitions of custom resources. The operators of a cluster install them: helm show"
                    + " crds " + SuggestedCommands.word(path.toString()) + " | kubectl apply --server-side -f -");
        }
        Map<String, String> again =
                templates(helm.run("the chart " + path, arguments).output());
        files.forEach((name, text) -> {
            if (!text.equals(again.get(name))) {
                remarks.add(name + " differs each time, as with a password that the chart generates. Give such values"
                        + " with --set or --values, or they change whenever you publish.");
            }
        });
        return new Rendering(files, remarks);
    }

    /** Splits helm's output into the texts of the templates, by name. */
    private Map<String, String> templates(String output) {
        Map<String, String> all = new LinkedHashMap<>();
        Matcher next = TEMPLATE.matcher(output);
        String name = path.toString();
        int begin = 0;
        while (next.find()) {
            add(all, name, output.substring(begin, next.start()));
            name = next.group(1);
            begin = next.end();
        }
        add(all, name, output.substring(begin));
        return all;
    }

    private static void add(Map<String, String> all, String name, String text) {
        if (!text.isBlank()) {
            all.merge(name, text, (first, second) -> first + "---\n" + second);
        }
    }
}
