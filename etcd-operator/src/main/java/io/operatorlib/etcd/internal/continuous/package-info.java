/** The operator's part of continuous backups: it runs their uploaders, reports on them, and lets them catch up. */
@NullMarked
package io.operatorlib.etcd.internal.continuous;

import org.jspecify.annotations.NullMarked;
