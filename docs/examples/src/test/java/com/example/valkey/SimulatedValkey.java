package com.example.valkey;

import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimulatedMembers;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/** Valkey's own logic, for a simulation. A member's slots stand for its keys. */
final class SimulatedValkey implements Valkey {
    // region valkey-stand-in
    static final class Disk {
        /** The slots of all members, which those that have joined share. Empty until this one has joined. */
        Map<Integer, Integer> ring = Map.of();

        int slots;
    }

    record Account(String keyPrefix, String password) {}

    final SimulatedMembers<Disk, Map<String, Account>> members;
    boolean hasBegun;

    SimulatedValkey(Sim sim) {
        members = SimulatedMembers.of(sim, Disk::new, HashMap::new);
    }

    @Override
    public Ring ring(Servers servers) throws IOException {
        var slots = new TreeMap<Integer, Integer>();
        var joined = new TreeSet<Integer>();
        for (Server server : servers.ready().values()) {
            var member = members.reach(server.address());
            if (!member.disk().ring.isEmpty()) {
                slots.putAll(member.disk().ring);
                joined.add(member.ordinal());
            }
        }
        if (slots.isEmpty() && (!servers.silent().isEmpty() || !servers.ready().containsKey(0))) {
            throw new IOException("no member that answers knows the slots");
        }
        return new Ring(slots, joined);
    }

    @Override
    public void putAccount(Server server, Login login, String keyPrefix, Duration timeout) throws IOException {
        members.reach(server.address()).memory().put(login.name(), new Account(keyPrefix, login.password()));
    }
    // endregion

    @Override
    public Optional<String> findAccount(Server server, String name) throws IOException {
        return Optional.ofNullable(members.reach(server.address()).memory().get(name))
                .map(Account::keyPrefix);
    }

    @Override
    public void deleteAccount(Server server, String name, Duration timeout) throws IOException {
        members.reach(server.address()).memory().remove(name);
    }

    @Override
    public void change(Servers servers, Change change, Duration timeout) throws IOException {
        Map<Integer, Integer> ring = new TreeMap<>();
        for (int member : ring(servers).joined()) {
            ring = disk(servers, member).ring;
        }
        switch (change) {
            case Change.Join(int member) -> {
                if (disk(servers, member).ring.isEmpty()) {
                    disk(servers, member).ring = ring;
                    add(servers, member, ring.isEmpty() ? Ring.SLOTS : 0);
                    hasBegun = true;
                }
            }
            case Change.Move(int from, int to, int slots) -> {
                if (ring.containsKey(to)) {
                    int count = Math.min(slots, disk(servers, from).slots);
                    add(servers, to, count); // first, because it throws if the target is down
                    add(servers, from, -count);
                }
            }
            case Change.Remove(int member) -> {
                if (ring.remove(member, 0)) {
                    disk(servers, member).ring = Map.of();
                }
            }
        }
    }

    private void add(Servers servers, int member, int slots) throws IOException {
        Disk disk = disk(servers, member);
        disk.slots += slots;
        disk.ring.put(member, disk.slots);
    }

    private Disk disk(Servers servers, int member) throws IOException {
        return members.reach(servers.get(member).address()).disk();
    }
}
