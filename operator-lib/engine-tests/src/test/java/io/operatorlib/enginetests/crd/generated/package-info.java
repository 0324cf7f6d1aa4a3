/** Generated sequences of releases of one CRD, which a table of the users' values judges. */
package io.operatorlib.enginetests.crd.generated;
