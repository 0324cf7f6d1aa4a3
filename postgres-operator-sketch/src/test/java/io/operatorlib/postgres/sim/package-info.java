/**
 * The simulation: the real operator and the real instances on a model of PostgreSQL, in virtual time, with a fault at each
 * of their effects; and the contract test that the model and real PostgreSQL both pass.
 */
@NullMarked
package io.operatorlib.postgres.sim;

import org.jspecify.annotations.NullMarked;
