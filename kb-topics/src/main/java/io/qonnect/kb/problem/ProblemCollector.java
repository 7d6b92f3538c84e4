package io.qonnect.kb.problem;

import java.util.ArrayList;
import java.util.List;

/** Collects the problems of one input, the first {@value #MAX_PROBLEMS} of them. */
public final class ProblemCollector {
    /** Maximum number of problems that are reported. */
    public static final int MAX_PROBLEMS = 50;

    private final List<Problem> list = new ArrayList<>();

    /** Adds a problem, unless one with the same code and location is already recorded. */
    public void add(Problem problem) {
        if (list.size() < MAX_PROBLEMS && list.stream().noneMatch(problem::isDuplicateOf)) {
            list.add(problem);
        }
    }

    public boolean isEmpty() {
        return list.isEmpty();
    }

    /** Whether the limit is reached, so that callers can stop validating. */
    public boolean isFull() {
        return list.size() >= MAX_PROBLEMS;
    }

    public int size() {
        return list.size();
    }

    public List<Problem> list() {
        return List.copyOf(list);
    }
}
