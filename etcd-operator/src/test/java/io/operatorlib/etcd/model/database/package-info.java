/** The sizes of the databases in the model of etcd. */
@NullMarked
package io.operatorlib.etcd.model.database;

import org.jspecify.annotations.NullMarked;
