/** Tests of the running example, as the manual shows them. */
@org.jspecify.annotations.NullMarked
package com.example.site;
