/** One operator with a hundred clusters, of which most are slow. */
package io.operatorlib.etcd.sim.fleet;
