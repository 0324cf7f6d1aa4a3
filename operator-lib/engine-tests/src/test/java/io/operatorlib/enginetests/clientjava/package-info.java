/**
 * Shows that this library does not have the bugs of client-java's and client-java-extended's classes.
 * {@code operator-lib/engine-tests/pitfalls-in-client-java.md} is the index.
 */
package io.operatorlib.enginetests.clientjava;
