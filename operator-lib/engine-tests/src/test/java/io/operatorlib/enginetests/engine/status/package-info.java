/** The status, conditions and Events that the engine writes. */
package io.operatorlib.enginetests.engine.status;
