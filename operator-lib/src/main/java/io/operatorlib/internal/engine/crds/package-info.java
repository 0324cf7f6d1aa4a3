/** The installed CRDs: their registration, what the operator knows of them, and the resources that it holds back because of them. */
@NullMarked
package io.operatorlib.internal.engine.crds;

import org.jspecify.annotations.NullMarked;
