package io.qonnect.testbed.command.demo.sensors;

/**
 * Counts of the events in the sensors demonstration so far.
 *
 * @param in hot readings that the sensor has written
 * @param out hot readings for which there is an alert
 * @param doubled duplicate alerts, beyond the first alert of each reading
 */
public record SensorEventCounts(int in, int out, int doubled) {
    String text() {
        return in + " in, " + out + " out, " + doubled + " doubled";
    }
}
