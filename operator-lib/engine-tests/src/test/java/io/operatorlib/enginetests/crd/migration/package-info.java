/** Releases that change the hub version of a kind, and the migration of the stored objects. */
package io.operatorlib.enginetests.crd.migration;
