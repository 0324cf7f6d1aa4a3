/**
 * An operator of replicated caches, whose host names it publishes in an external DNS. It was written against commit 7fe6d63.
 *
 * <p>The files of this package are never edited. If one of them does not compile any more, or a test fails, the library has
 * broken its promise that programs written against an earlier version keep working: repair the library.
 */
package compatibility.program;
