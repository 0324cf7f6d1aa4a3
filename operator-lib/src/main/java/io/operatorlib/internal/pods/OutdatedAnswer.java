package io.operatorlib.internal.pods;

/** In an observation, it says that the pods of the members have changed since the poll of their state began. */
public enum OutdatedAnswer {
    OF_MEMBERS
}
