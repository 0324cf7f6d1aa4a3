/** Generated Secrets, and the concealment of the values of Secrets. */
package io.operatorlib.enginetests.engine.secrets;
