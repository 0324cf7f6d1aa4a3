/** Objects in external systems, and the Secrets that their cleanups need. */
package io.operatorlib.enginetests.engine.systems;
