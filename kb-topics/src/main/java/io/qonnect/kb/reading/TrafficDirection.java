package io.qonnect.kb.reading;

/** The two ways in which data flows over a connection. They are told apart because the sending cluster pays. */
public enum TrafficDirection {
    /** From the calling component to the called one. */
    requests,
    /** From the called component back to the caller. */
    responses
}
