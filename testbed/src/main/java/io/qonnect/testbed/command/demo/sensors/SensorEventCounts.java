package io.qonnect.testbed.command.demo.sensors;

/**
 * Counts of the events in the sensors demonstration so far.
 *
 * @param in high-temperature measurements that the sensor has written
 * @param out how many of these measurements have raised an alert
 * @param doubled duplicate alerts, beyond the first alert of each measurement
 */
public record SensorEventCounts(int in, int out, int doubled) {
    String text() {
        return in + " in, " + out + " out, " + doubled + " doubled";
    }
}
