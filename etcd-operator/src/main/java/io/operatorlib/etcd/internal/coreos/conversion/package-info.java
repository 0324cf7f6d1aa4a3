/** The conversion between {@code v1} and the {@code v1beta2} of the archived CoreOS etcd operator. */
@NullMarked
package io.operatorlib.etcd.internal.coreos.conversion;

import org.jspecify.annotations.NullMarked;
