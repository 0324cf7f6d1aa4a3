/** Values that are too deep, inexact, or read only in part. */
package io.operatorlib.enginetests.json;
