package io.qonnect.client.status.progress;

/**
 * What a drain waits for of one copy.
 *
 * @param copy the names of its application and component
 * @param detail continues the words of the stage
 */
public record DrainStep(String copy, Stage stage, String detail) {
    public enum Stage {
        WithData(""),
        Removing("is being removed"),
        NotReady("is still to be removed: the cluster is not ready"),
        SitePaused("is held: its application is paused"),
        SiteStops("is stopped there, and starts nowhere else"),
        Done("has done its work there, and waits for the cluster to return"),
        Held("is held: "),
        Stuck("can go nowhere now: "),
        AwaitsJob("waits for a Job: "),
        Moving("goes to "),
        Queued("waits for its turn");

        private final String words;

        Stage(String words) {
            this.words = words;
        }
    }

    String text() {
        return copy + " " + stage.words + detail;
    }
}
