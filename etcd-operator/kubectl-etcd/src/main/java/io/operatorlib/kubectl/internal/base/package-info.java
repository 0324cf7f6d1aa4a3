/** What the commands are built from: the global options, the names of resources, waits and temporary pods. It knows no command. */
@NullMarked
package io.operatorlib.kubectl.internal.base;

import org.jspecify.annotations.NullMarked;
