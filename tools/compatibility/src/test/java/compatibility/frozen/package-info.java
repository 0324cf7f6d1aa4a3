/**
 * Checks of frozen code: the program in {@code compatibility.program}, written against commit 7fe6d63, still works unchanged, and a new
 * operator does not use the library's inference for such programs.
 */
package compatibility.frozen;
