/** The users, rights and authentication that a spec declares: their observation, and the changes that lead to them. */
@NullMarked
package io.operatorlib.etcd.internal.users;

import org.jspecify.annotations.NullMarked;
