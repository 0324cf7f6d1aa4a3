/** Checks that the program in {@code compatibility.program}, written against commit 7fe6d63, still works unchanged. */
package compatibility.frozen;
