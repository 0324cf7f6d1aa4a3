/** One operator, first with the Java Operator SDK and then with this library: the example of the page on migration. */
package com.example.blog;
