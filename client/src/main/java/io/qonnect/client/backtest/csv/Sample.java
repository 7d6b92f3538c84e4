package io.qonnect.client.backtest.csv;

/** The cells that give one zone's value at one time, not yet parsed. */
record Sample(int line, String time, String zone, String value) {}
