package io.qonnect.client.analysis.doctor;

import io.qonnect.kb.text.Phrases;
import java.util.List;

/** Shortens lists of names for the sentence of a finding. */
final class NameList {
    static final int MAX_NAMED = 10;

    private NameList() {}

    static String of(List<String> names) {
        return Phrases.firstOf(names, MAX_NAMED);
    }
}
