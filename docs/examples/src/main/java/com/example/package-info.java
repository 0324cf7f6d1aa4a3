/** The operator of the first tutorial, in the package of the archetype. */
@org.jspecify.annotations.NullMarked
package com.example;
