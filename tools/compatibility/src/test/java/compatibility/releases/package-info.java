/** Checks today's jars against the built releases: their signatures, their tests and their examples. */
package compatibility.releases;
