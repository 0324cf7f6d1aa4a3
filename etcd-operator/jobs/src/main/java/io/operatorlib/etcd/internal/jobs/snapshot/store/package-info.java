/** Where snapshots are stored: a folder on a volume, or a bucket of S3, Azure Blob Storage or Google Cloud Storage. */
@NullMarked
package io.operatorlib.etcd.internal.jobs.snapshot.store;

import org.jspecify.annotations.NullMarked;
