/** Runs the commands of the tutorials, and compares their output with the pages. */
@org.jspecify.annotations.NullMarked
package io.operatorlib.docs.tutorial;
