/** An operator that maintains a program by commands in its pod. */
@org.jspecify.annotations.NullMarked
package com.example.setting;
