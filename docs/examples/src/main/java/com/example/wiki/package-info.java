/** The example of the page on managing children. */
@org.jspecify.annotations.NullMarked
package com.example.wiki;
