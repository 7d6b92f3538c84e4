package io.qonnect.planner.selection;

import java.util.Map;
import java.util.Set;

/**
 * Results of earlier choices for a component.
 *
 * @param failed clusters on which the component failed, with the reason
 * @param full clusters that could not take the component, and that the Score stage was therefore asked to omit from the
 *     score sheet
 */
public record FailedPlacementAttempts(Map<String, String> failed, Set<String> full) {}
