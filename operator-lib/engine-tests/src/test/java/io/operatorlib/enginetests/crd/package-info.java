/** Generated CRDs, their installation, and their changes from one release to the next. */
package io.operatorlib.enginetests.crd;
