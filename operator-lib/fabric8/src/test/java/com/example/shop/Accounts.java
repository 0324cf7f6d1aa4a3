package com.example.shop;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;

/** A billing system that keeps a record of every account that was ever opened. */
final class Accounts implements Billing {
    static final String CLOSED = "closed";

    /** The owner of each account, by its number. */
    final List<String> owners = new CopyOnWriteArrayList<>();

    @Override
    public void open(String owner) {
        owners.add(owner);
    }

    @Override
    public Optional<Integer> find(String owner) {
        return Optional.of(owners.indexOf(owner)).filter(account -> account >= 0);
    }

    @Override
    public void close(int account) {
        owners.set(account, CLOSED);
    }
}
