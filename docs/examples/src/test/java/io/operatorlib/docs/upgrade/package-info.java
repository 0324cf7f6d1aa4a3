/** The examples of the manual, across releases of the library. */
package io.operatorlib.docs.upgrade;
