/** An operator with two kinds and two versions, which earlier releases had as an example. Upgrades from them are tested with it. */
@org.jspecify.annotations.NullMarked
package com.example.portal;
