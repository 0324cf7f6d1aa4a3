/** The rules of the manual's page on plans, with simulated workloads and a garbage collector. */
package io.operatorlib.enginetests.statements;
