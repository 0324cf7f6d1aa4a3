package com.example.cache;

import org.immutables.gson.Gson;
import org.immutables.value.Value;

/** The observed state of a cache. */
@Value.Immutable
@Gson.TypeAdapters
interface CacheStatus {
    int ready();
}
