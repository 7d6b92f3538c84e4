package io.qonnect.kb.data;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import com.fasterxml.jackson.annotation.JsonInclude;
import io.qonnect.kb.builder.RecordStyle;
import java.util.List;
import org.immutables.value.Value;
import org.jspecify.annotations.Nullable;

/**
 * The work on a component's data that a command asks of an agent. A <i>stay</i> is the time that the data spends in one
 * cluster; each move raises its number.
 *
 * @param stay the stay that the cluster's claims belong to, or are filled for. 0 = the component starts with what it finds
 * @param store see {@code DataSpec.store}; null = the task does not use the store
 * @param transfer the id of the move, which is also the folder of its repository; null = the task belongs to no move
 * @param round counts the copies that a move makes while the component runs, from 1. A move that {@link Transfer#goesBack goes back} makes none
 * @param snapshots the snapshots to restore
 * @param expired the ids of earlier moves whose snapshots are to be deleted
 * @param stayElsewhere if the stay is 0, the highest stay that another cluster has had. The new stay is above it, so that
 *     data which was given up never counts as the newer one
 * @param needs what the source has reported with the snapshots; null = nothing
 */
@Value.Builder
@RecordStyle
public record DataTask(
        Kind kind,
        long stay,
        @Nullable String store,
        @Nullable String transfer,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) int round,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Snapshot> snapshots,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> expired,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) long stayElsewhere,
        @Nullable DestinationNeeds needs)
        implements WithDataTask {

    /** The kinds of tasks. The first two come with a command to run, and the others with a command to stop. */
    public enum Kind {
        /** Let pods start, measure the data now and then, and delete expired snapshots. */
        Keep,
        /** Let pods start, and back the claims up while the pods run. */
        Seed,
        /** Create the claims, restore a seed into them, and pull the images. */
        Prefill,
        /** Withdraw the permit, wait until no pod is left, and back the claims up. */
        Save,
        /** Restore and verify the saved data. */
        Restore,
        /** Mark the saved claims as an old copy, on which no pod may start again. */
        Release,
        /** Delete an old or unfinished copy. */
        Discard,
        /** A task of a newer release. */
        @JsonEnumDefaultValue
        UNKNOWN;

        /** Whether the task lets pods start. */
        public boolean permitsPods() {
            return this == Keep || this == Seed;
        }

        /** Whether the task ends a cluster's part in a move. */
        public boolean cleansUp() {
            return this == Release || this == Discard;
        }

        /** Whether a stopped component may start here again soon, so that the objects with its addresses must stay. */
        public boolean keepsAddresses() {
            return this == Save || this == Release || this == Restore;
        }

        /** Whether the task fills claims in the destination of a move. */
        public boolean fillsClaims() {
            return this == Prefill || this == Restore;
        }

        /** Whether the task copies data to or from the store. */
        public boolean copies() {
            return fillsClaims() || this == Seed || this == Save;
        }
    }

    public DataTask {
        snapshots = snapshots == null ? List.of() : List.copyOf(snapshots);
        expired = expired == null ? List.of() : List.copyOf(expired);
    }

    /** Returns a builder in which all other fields are empty, 0 or false. */
    public static DataTaskBuilder builder(Kind kind, long stay) {
        return new DataTaskBuilder()
                .kind(kind)
                .stay(stay)
                .round(0)
                .snapshots(List.of())
                .expired(List.of())
                .stayElsewhere(0);
    }

    /** Returns the task that lets a component start on what its home has, in a stay above that of any other cluster. */
    public static DataTask begin(String store, long stayElsewhere) {
        return new DataTask(Kind.Keep, 0, store, null, 0, List.of(), List.of(), stayElsewhere, null);
    }

    public static DataTask keep(long stay, String store, List<String> expired) {
        return DataTask.builder(Kind.Keep, stay).store(store).expired(expired).build();
    }

    /** Returns a task that ends a cluster's part in a move: {@link Kind#Release} or {@link Kind#Discard}. */
    public static DataTask cleanUp(Kind kind) {
        return DataTask.builder(kind, 0).build();
    }

    /** Whether the task belongs to a move that {@link Transfer#goesBack goes back}. */
    public boolean goesBack() {
        return kind.copies() && round == 0;
    }

    public DestinationNeeds needsOrNone() {
        return needs == null ? DestinationNeeds.NONE : needs;
    }

    /** Returns the text by which a result names its task. Commands change for other reasons too, so their stamps would not do. */
    public String id() {
        return kind + "/" + (transfer == null ? String.join(",", expired) : transfer + "/" + round);
    }
}
