package io.qonnect.client.doctor;

import java.util.List;
import java.util.stream.Collectors;

/** Shortens lists of names for the sentence of a finding. */
final class NameList {
    static final int MAX_NAMED = 10;

    private NameList() {}

    static String of(List<String> names) {
        String more = names.size() > MAX_NAMED ? " and " + (names.size() - MAX_NAMED) + " more" : "";
        return names.stream().limit(MAX_NAMED).collect(Collectors.joining(", ")) + more;
    }
}
