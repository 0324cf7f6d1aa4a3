/** Defaults and validation of custom resources, and validation of CustomResourceDefinitions. */
@NullMarked
package io.operatorlib.testing.apiserver.internal.custom;

import org.jspecify.annotations.NullMarked;
