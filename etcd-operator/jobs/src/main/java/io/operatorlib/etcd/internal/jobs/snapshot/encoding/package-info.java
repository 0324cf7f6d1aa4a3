/** The compression (gzip) and the encryption (age) of stored files, and the keys for it. */
@NullMarked
package io.operatorlib.etcd.internal.jobs.snapshot.encoding;

import org.jspecify.annotations.NullMarked;
