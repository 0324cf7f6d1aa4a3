/** The running example of the manual: an operator that serves files and registers a host name in DNS. */
@org.jspecify.annotations.NullMarked
package com.example.site;
