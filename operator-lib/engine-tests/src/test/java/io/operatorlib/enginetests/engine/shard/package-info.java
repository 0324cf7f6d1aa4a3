/** Several installations that divide the resources of one operator. */
@NullMarked
package io.operatorlib.enginetests.engine.shard;

import org.jspecify.annotations.NullMarked;
