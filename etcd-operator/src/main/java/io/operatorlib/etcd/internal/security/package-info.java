/** TLS and authentication: issues and renews certificates, manages the users in etcd, and reports both. */
@NullMarked
package io.operatorlib.etcd.internal.security;

import org.jspecify.annotations.NullMarked;
