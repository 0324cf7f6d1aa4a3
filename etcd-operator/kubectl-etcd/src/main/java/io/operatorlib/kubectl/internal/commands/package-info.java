/**
 * The entry point of {@code kubectl etcd}, and its commands except {@code migrate}. They read resources, and write those that a user
 * could write.
 */
@NullMarked
package io.operatorlib.kubectl.internal.commands;

import org.jspecify.annotations.NullMarked;
