package io.operatorlib.etcd.internal.snapshot;

/** A snapshot with its manifest. In a listing, the manifest lacks {@code resource}, of which thousands would not fit into memory. */
public record Snapshot(String key, Manifest manifest) {}
