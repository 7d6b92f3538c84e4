package io.qonnect.planner.selection;

import java.util.Map;
import java.util.Set;

/**
 * Results of earlier choices for a component.
 *
 * @param failed clusters on which the component failed, with the reason
 * @param full clusters that the sheet was asked to omit because they could not take the component
 */
public record EarlierAttempts(Map<String, String> failed, Set<String> full) {}
