package io.qonnect.testbed.kubernetes;

import java.time.Duration;

/**
 * Behaviour of pods on fake kubelets. The annotation {@value #FAIL} in a pod's template makes the pod fail: the pod
 * never becomes ready and shows CrashLoopBackOff. With the value {@code "true"}, the pod always fails. With
 * {@code "NAME=value"}, the pod fails if a container sets that environment variable to that value. With
 * {@code "NAME!=value"}, the pod fails if a container sets the variable to another value.
 *
 * @param startMin minimum time from scheduling to readiness
 * @param startMax maximum time from scheduling to readiness; each pod gets a random time between the minimum and the
 *     maximum
 * @param stop time from the deletion request until the pod is gone
 */
public record PodBehaviour(Duration startMin, Duration startMax, Duration stop) {
    public static final String FAIL = "testbed.qonnect.dev/fail";

    /** The annotation whose text a failing pod leaves as its termination message, with exit code 1. Only in {@code sim} clusters. */
    public static final String LAST_WORDS = "testbed.qonnect.dev/last-words";

    /** The default behaviour: pods start in 300 to 700 ms and stop in 100 ms. */
    public static final PodBehaviour DEFAULT =
            new PodBehaviour(Duration.ofMillis(300), Duration.ofMillis(700), Duration.ofMillis(100));

    /** The jq expression with which kwok, the fake kubelet, selects the pods that {@link #FAIL} tells to fail. */
    private static final String FAILS = """
            '(.metadata.annotations["%s"] // "") as $f
            | [.spec.containers[].env // [] | .[] | {name: .name, value: (.value // "")}] as $env
            | ($f == "true")
            or ($env | any("\\(.name)=\\(.value)" == $f))
            or ($env | any("\\(.name)!=" as $n | ($f | startswith($n)) and ("\\(.name)!=\\(.value)" != $f)))'""".formatted(FAIL).replace("\n", " ");

    public PodBehaviour {
        if (startMin.isNegative() || startMax.compareTo(startMin) < 0 || stop.isNegative()) {
            throw new IllegalArgumentException("times of pods must satisfy 0 <= startMin <= startMax and 0 <= stop");
        }
    }

    /**
     * Replaces the placeholders in the configuration of kwok, the fake kubelet, with these delays and the failure rule.
     */
    String fill(String template) {
        return template.replace("@FAILS@", FAILS)
                .replace("@START_MIN@", Long.toString(startMin.toMillis()))
                .replace("@START_MAX@", Long.toString(startMax.toMillis()))
                .replace("@STOP@", Long.toString(stop.toMillis()));
    }
}
