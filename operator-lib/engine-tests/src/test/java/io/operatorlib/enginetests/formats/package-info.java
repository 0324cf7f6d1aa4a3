/**
 * Today's library on the objects that earlier releases have stored. The files are in {@code src/test/resources/stored}, and never
 * change. The operators that wrote them are kept here, moved to today's API.
 */
package io.operatorlib.enginetests.formats;
