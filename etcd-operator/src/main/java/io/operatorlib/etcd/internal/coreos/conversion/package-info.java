/** Schemas and helpers for the conversion of resources of the CoreOS etcd operator. */
@NullMarked
package io.operatorlib.etcd.internal.coreos.conversion;

import org.jspecify.annotations.NullMarked;
