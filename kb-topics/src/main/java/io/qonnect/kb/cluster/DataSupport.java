package io.qonnect.kb.cluster;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The storage that a cluster offers to components whose data moves. Only an agent that can move data reports this record.
 *
 * @param storageClasses the names of the storage classes, sorted; null = the agent may not list them
 * @param hasDefaultClass whether a claim that names no class gets one
 */
public record DataSupport(@Nullable List<String> storageClasses, boolean hasDefaultClass) {}
