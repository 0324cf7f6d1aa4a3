/** The writes of the engine: field managers, the wait for its own writes, and writes that repeat. */
package io.operatorlib.enginetests.engine.write;
