/** The one reader and the one writer of YAML, with kubectl's rules. */
@NullMarked
package io.operatorlib.internal.yaml;

import org.jspecify.annotations.NullMarked;
