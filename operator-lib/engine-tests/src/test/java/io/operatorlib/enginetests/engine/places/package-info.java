/** Hundreds of resources on a bad day: a server, a webhook or the API server itself is slow. */
package io.operatorlib.enginetests.engine.places;
