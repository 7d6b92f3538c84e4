package io.qonnect.admission.kubernetes;

import io.qonnect.admission.document.LocatedValue;
import io.qonnect.admission.document.ValueChecks;
import io.qonnect.kb.name.DnsLabel;
import io.qonnect.kb.name.LabelSyntax;
import io.qonnect.kb.problem.ErrorCodes;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * Checks the rules that every API server enforces but its schema does not state: the syntax of labels, keys and names,
 * the range of ports and file modes, and schedules. Values of the wrong type are skipped, since {@link SchemaCheck}
 * reports them.
 */
final class KubernetesValueCheck {
    private static final Pattern DATA_KEY = Pattern.compile("[-._a-zA-Z0-9]{1,253}");
    private static final Pattern PORT_NAME = Pattern.compile("([a-z0-9]([-a-z0-9]{0,13}[a-z0-9])?)?");
    private static final Pattern ASCII = Pattern.compile("\\p{ASCII}*");
    private static final int HIGHEST_PORT = 65_535;
    private static final int HIGHEST_MODE = 511;

    private final ValueChecks checks;

    KubernetesValueCheck(ValueChecks checks) {
        this.checks = checks;
    }

    /**
     * Checks the field {@code at} if it has a rule. {@code type} is the schema type of its parent, such as
     * {@code V1Container}.
     */
    void check(String type, LocatedValue at) {
        switch (type + "." + at.key()) {
            case "V1ObjectMeta.labels",
                    "V1LabelSelector.matchLabels",
                    "V1ServiceSpec.selector",
                    "V1PodSpec.nodeSelector" -> entries(at).forEach(this::label);
            case "V1ObjectMeta.annotations" ->
                entries(at).forEach(entry -> checkKey(entry, entry.key().toLowerCase(Locale.ROOT)));
            case "V1ConfigMap.data", "V1ConfigMap.binaryData", "V1Secret.data", "V1Secret.stringData" ->
                entries(at).forEach(this::checkDataKey);
            case "V1Container.name", "V1Volume.name", "V1ServicePort.name" -> name(at);
            case "V1ContainerPort.name" ->
                checkPattern(at, PORT_NAME, "the name of a port has at most 15 of a-z, 0-9 and '-'", "Rename it");
            case "V1Container.image" -> checkPattern(at, ASCII, "the name of an image is ASCII", "Correct it");
            case "V1ContainerPort.containerPort", "V1ServicePort.port" -> checkPort(at);
            case "V1KeyToPath.mode",
                    "V1DownwardAPIVolumeFile.mode",
                    "V1ConfigMapVolumeSource.defaultMode",
                    "V1DownwardAPIVolumeSource.defaultMode",
                    "V1ProjectedVolumeSource.defaultMode",
                    "V1SecretVolumeSource.defaultMode" -> checkMode(at);
            case "V1Container.imagePullPolicy" -> checkLetterCase(at, "Always", "IfNotPresent", "Never");
            case "V1PodSpec.restartPolicy" -> checkLetterCase(at, "Always", "OnFailure", "Never");
            case "V1ContainerPort.protocol", "V1ServicePort.protocol" -> checkLetterCase(at, "TCP", "UDP", "SCTP");
            case "V1ServiceSpec.type" -> checkLetterCase(at, "ClusterIP", "NodePort", "LoadBalancer", "ExternalName");
            case "V1CronJobSpec.schedule" -> {
                if (isLiteralText(at)) {
                    CronScheduleCheck.checkSchedule(at, checks);
                }
            }
            case "V1CronJobSpec.timeZone" -> {
                if (isLiteralText(at)) {
                    CronScheduleCheck.checkTimeZone(at, checks);
                }
            }
            default -> {}
        }
    }

    private static List<LocatedValue> entries(LocatedValue map) {
        return map.fields().stream().filter(entry -> entry.value().isTextual()).toList();
    }

    private void label(LocatedValue at) {
        checkKey(at, at.key());
        checkPattern(
                at,
                LabelSyntax.VALUE,
                "the value of a label has at most " + LabelSyntax.WORD_RULE,
                "Change it, or make it an annotation");
    }

    private void checkKey(LocatedValue at, String key) {
        if (!LabelSyntax.isKey(key)) {
            refuseKey(at, "after an optional domain and '/', it has at most " + LabelSyntax.WORD_RULE);
        }
    }

    private void checkDataKey(LocatedValue at) {
        if (!DATA_KEY.matcher(at.key()).matches()) {
            refuseKey(at, "it has at most 253 of a-z, A-Z, 0-9, '-', '_' and '.'");
        }
    }

    private void refuseKey(LocatedValue at, String allowed) {
        if (!checks.problems().isFull()) {
            checks.add(at.problem(ErrorCodes.NAME, "is a key that no cluster takes", allowed, "Rename it"));
        }
    }

    private void name(LocatedValue at) {
        if (isLiteralText(at)
                && !at.value().textValue().isEmpty()
                && !DnsLabel.is(at.value().textValue())) {
            checks.dnsLabel(at);
        }
    }

    private void checkPattern(LocatedValue at, Pattern form, String allowed, String fix) {
        if (isLiteralText(at) && !form.matcher(at.value().textValue()).matches()) {
            checks.add(at.wrong(ErrorCodes.VALUE, allowed, fix));
        }
    }

    /**
     * Whether a value is a string that can be validated now. A string with a placeholder such as
     * <code>${db.host}</code> cannot, because its final text is unknown. Also false once the limit on reported problems
     * is reached.
     */
    private boolean isLiteralText(LocatedValue at) {
        return at.value().isTextual()
                && !at.value().textValue().contains("${")
                && !checks.problems().isFull();
    }

    private void checkPort(LocatedValue at) {
        if (at.value().isInt()) {
            checks.wholeNumber(at, 1, HIGHEST_PORT);
        }
    }

    private void checkMode(LocatedValue at) {
        if (at.value().isInt() && (at.value().intValue() < 0 || at.value().intValue() > HIGHEST_MODE)) {
            String digits = at.value().asText();
            checks.add(at.wrong(
                    ErrorCodes.VALUE,
                    "a mode is at most 0777, which is 511",
                    digits.matches("[0-7]{3}")
                            ? "Write " + at.key() + ": 0" + digits + " in YAML, or " + Integer.parseInt(digits, 8)
                            : "Write such a mode"));
        }
    }

    /**
     * Rejects a value that differs from a known choice only in letter case. Other unknown values are accepted, because
     * they may belong to a newer Kubernetes.
     */
    private void checkLetterCase(LocatedValue at, String... choices) {
        String rawText = at.value().asText();
        for (String choice : choices) {
            if (choice.equalsIgnoreCase(rawText) && !choice.equals(rawText)) {
                checks.add(at.wrong(ErrorCodes.VALUE, "letter case matters", "Write " + at.key() + ": " + choice));
            }
        }
    }
}
