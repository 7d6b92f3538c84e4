package io.qonnect.testbed.command.demo.sensors;

/**
 * The events of the workflow so far.
 *
 * @param in hot readings that the sensor has written
 * @param out those for which there is an alert
 * @param doubled alerts beyond the first of each reading
 */
public record EventCount(int in, int out, int doubled) {
    String text() {
        return in + " in, " + out + " out, " + doubled + " doubled";
    }
}
