/** An operator without a CRD, whose admission webhook adds a sidecar to pods. */
@NullMarked
package com.example.sidecar;

import org.jspecify.annotations.NullMarked;
