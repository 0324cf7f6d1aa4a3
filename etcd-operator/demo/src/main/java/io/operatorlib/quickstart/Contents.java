package io.operatorlib.quickstart;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.kv.GetResponse;
import io.etcd.jetcd.options.GetOption;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;

/** Reads all keys and values of an etcd cluster, to compare two clusters. */
public final class Contents {
    /** The revision of the newest data. */
    public static final long NEWEST = 0;

    private static final int PAGE = 10_000;
    private static final int TRY_SECONDS = 30;

    /** The first key, and the end of a range that has all keys. */
    private static final ByteSequence ALL = ByteSequence.from(new byte[] {0});

    private Contents() {}

    /**
     * Returns all keys with their values.
     *
     * @param endpoints client URLs of which one that answers is enough
     * @param revision the moment whose data is read, or {@link #NEWEST}
     */
    public static Map<String, String> of(List<String> endpoints, long revision) throws InterruptedException {
        return of(endpoints, revision, MemberAccess::client);
    }

    /** @param connection makes the client for a URL */
    static Map<String, String> of(List<String> endpoints, long revision, Function<String, Client> connection)
            throws InterruptedException {
        var failures = new TreeMap<String, String>();
        for (String url : endpoints) {
            try (var client = connection.apply(url)) {
                return read(client, revision);
            } catch (ExecutionException | TimeoutException e) {
                failures.put(url, e.toString());
            }
        }
        throw new IllegalStateException("no member of the cluster answers: " + failures);
    }

    private static Map<String, String> read(Client client, long revision)
            throws InterruptedException, ExecutionException, TimeoutException {
        var found = new TreeMap<String, String>();
        ByteSequence from = ALL;
        long moment = revision;
        while (true) {
            var options = GetOption.builder().withRange(ALL).withLimit(PAGE).withRevision(moment);
            GetResponse page = client.getKVClient().get(from, options.build()).get(TRY_SECONDS, TimeUnit.SECONDS);
            for (var entry : page.getKvs()) {
                found.put(text(entry.getKey()), text(entry.getValue()));
                from = entry.getKey().concat(ALL); // the next key that is possible
            }
            if (!page.isMore()) {
                return found;
            }
            moment = moment == NEWEST ? page.getHeader().getRevision() : moment;
        }
    }

    private static String text(ByteSequence bytes) {
        return bytes.toString(StandardCharsets.ISO_8859_1);
    }
}
