/**
 * The content of a snapshot file: its pages, its revision, and the hash that etcd computes of its keys. Nothing here does I/O.
 */
@NullMarked
package io.operatorlib.etcd.internal.jobs.snapshot.content;

import org.jspecify.annotations.NullMarked;
