package com.example.database;

import static com.example.database.DatabaseOperator.CATALOG;
import static com.example.database.DatabaseOperator.ROLE;

import com.example.database.DatabaseOperator.Catalog;
import com.example.database.DatabaseOperator.Role;
import io.operatorlib.testing.InMemoryObjects;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.SimulatedKind;

/** The operator in a simulated cluster, beside a database server in memory. */
// region external-world
record World(SimCluster cluster, InMemoryObjects<Role> roles, InMemoryObjects<Catalog> catalogs) {
    static World in(Sim sim) {
        var roles = new InMemoryObjects<Role>();
        var catalogs = new InMemoryObjects<Catalog>();
        var simulatedRoles = SimulatedKind.of(sim, ROLE, roles);
        var simulatedCatalogs = SimulatedKind.of(sim, CATALOG, catalogs);
        var cluster = SimCluster.running(
                sim, ports -> DatabaseOperator.operator(simulatedRoles.client(ports), simulatedCatalogs.client(ports)));
        return new World(cluster, roles, catalogs);
    }
}
// endregion
