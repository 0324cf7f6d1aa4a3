/** Generated reconcilers, run through generated histories and judged by a model that shares no code with the engine. */
package io.operatorlib.enginetests.engine.generated;
