/** Polls of external state, and events that are pushed from outside Kubernetes. */
package io.operatorlib.enginetests.engine.polls;
