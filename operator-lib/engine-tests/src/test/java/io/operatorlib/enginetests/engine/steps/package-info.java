/** The single steps of a plan, their order, and the groups in which they are sent. */
package io.operatorlib.enginetests.engine.steps;
