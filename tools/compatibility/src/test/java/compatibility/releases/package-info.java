/** Checks today's jars against the built releases: their examples, their generated schemas and their stored conversions. */
package compatibility.releases;
