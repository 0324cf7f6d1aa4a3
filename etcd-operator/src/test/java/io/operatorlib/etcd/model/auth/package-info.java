/** The model of the users and roles of etcd. */
@NullMarked
package io.operatorlib.etcd.model.auth;

import org.jspecify.annotations.NullMarked;
