package io.qonnect.admission.fuzz;

import io.qonnect.admission.fixture.BadInput;
import io.qonnect.admission.fixture.BadInputs;
import io.qonnect.kb.problem.ProblemCollector;

/** Parses every bad input in a separate process with a small heap. */
final class SmallHeapMain {
    private SmallHeapMain() {}

    public static void main(String[] args) {
        int read = 0;
        for (BadInput input : BadInputs.all()) {
            read += input.problems().size() <= ProblemCollector.MAX_PROBLEMS ? 1 : 0;
        }
        System.out.println("read " + read);
    }
}
