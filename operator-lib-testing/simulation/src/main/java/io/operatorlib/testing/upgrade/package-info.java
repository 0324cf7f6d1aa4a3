/**
 * {@link io.operatorlib.testing.upgrade.Upgrades} tests what a new release of an operator does to the objects of an earlier one.
 */
@NullMarked
package io.operatorlib.testing.upgrade;

import org.jspecify.annotations.NullMarked;
