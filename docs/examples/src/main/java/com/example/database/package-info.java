/** The example for work that is done once, a rotation and a last backup. */
@org.jspecify.annotations.NullMarked
package com.example.database;
