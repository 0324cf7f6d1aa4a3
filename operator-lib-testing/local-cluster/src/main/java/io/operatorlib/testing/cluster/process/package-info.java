/**
 * An {@link io.operatorlib.testing.cluster.process.ImageCatalog} has a {@link io.operatorlib.testing.cluster.process.LocalImage}
 * for each container image: the machine's programs that the local cluster runs in its place.
 */
@NullMarked
package io.operatorlib.testing.cluster.process;

import org.jspecify.annotations.NullMarked;
