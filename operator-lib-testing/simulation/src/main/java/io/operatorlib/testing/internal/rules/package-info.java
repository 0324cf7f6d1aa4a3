/**
 * The rules that judge a single run by what Kubernetes would do with its objects. So they find what is wrong in every run.
 *
 * <p>To add a rule, write a class that derives trials and reports each {@code Violation}, and name it in {@code CheckName} and {@code CheckSuite}.
 */
@NullMarked
package io.operatorlib.testing.internal.rules;

import org.jspecify.annotations.NullMarked;
