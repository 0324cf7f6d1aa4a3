/** The example of a clustered application with users: a sharded Valkey. */
@org.jspecify.annotations.NullMarked
package com.example.valkey;
