/** An operator on a bad network: bursts, upgrades under traffic, and connections that are slow or fall silent. */
@org.jspecify.annotations.NullMarked
package io.operatorlib.enginetests.http;
