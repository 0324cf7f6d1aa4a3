/** A larger example: an operator for a web application with a generated password, optional children and tenants. */
@org.jspecify.annotations.NullMarked
package com.example.portal;
