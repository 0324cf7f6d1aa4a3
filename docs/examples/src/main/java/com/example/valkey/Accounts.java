package com.example.valkey;

import com.example.valkey.Valkey.Login;
import com.example.valkey.Valkey.Server;
import com.example.valkey.Valkey.Servers;
import com.example.valkey.ValkeyOperator.UserSpec;
import io.operatorlib.ActionRejectedException;
import io.operatorlib.external.ExternalCall;
import io.operatorlib.external.ExternalClient;
import java.io.IOException;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** The account of a ValkeyUser. Each member has a copy of its own, and forgets it in a restart. The owner key is the account's name. */
record Accounts(Valkey valkey) implements ExternalClient<Accounts.Account> {
    // region valkey-accounts
    /**
     * @param keyPrefixes one for each different copy; an empty string for a member without the account
     * @param down the members that cannot be asked
     */
    record Account(Set<String> keyPrefixes, Set<Integer> down) {}

    @Override
    public Map<String, Account> list(ExternalCall call) throws IOException {
        Servers servers = servers(call);
        var prefixes = new TreeSet<String>();
        for (Server server : servers.ready().values()) {
            prefixes.add(valkey.findAccount(server, call.owner()).orElse(""));
        }
        var account = new Account(prefixes, findDown(servers));
        boolean absent = prefixes.equals(Set.of("")) && account.down().isEmpty();
        return absent ? Map.of() : Map.of(call.owner(), account);
    }

    @Override
    public void update(ExternalCall call, String name, Account wanted) throws IOException, InterruptedException {
        put(call, name);
    }

    private void put(ExternalCall call, String name) throws IOException, InterruptedException {
        String prefix = call.spec(UserSpec.class).keyPrefix();
        for (Server server : servers(call).ready().values()) {
            valkey.putAccount(server, new Login(name, call.password()), prefix, call.beginRequest());
        }
    }

    private static Servers servers(ExternalCall call) {
        return Servers.of(call.hostPods(), call.credential("password"));
    }
    // endregion

    /** Valkey is asked, because the pods lack a member that is being replaced. */
    private Set<Integer> findDown(Servers servers) throws IOException {
        var down = new TreeSet<>(valkey.ring(servers).members());
        down.addAll(servers.silent());
        down.removeAll(servers.ready().keySet());
        return down;
    }

    @Override
    public void create(ExternalCall call, String name, Account wanted) throws IOException, InterruptedException {
        put(call, name);
    }

    @Override
    public void setPassword(ExternalCall call, String name) throws IOException, InterruptedException {
        put(call, name);
        requireAllMembers(call);
    }

    @Override
    public void delete(ExternalCall call, String name) throws IOException, InterruptedException {
        for (Server server : servers(call).ready().values()) {
            valkey.deleteAccount(server, name, call.beginRequest());
        }
        requireAllMembers(call);
    }

    /** A member that is only cut off still has the account, with its former password. */
    private void requireAllMembers(ExternalCall call) throws IOException {
        Set<Integer> down = findDown(servers(call));
        if (!down.isEmpty()) {
            throw new ActionRejectedException("MemberNotReady", "the members " + down + " are not ready");
        }
    }
}
