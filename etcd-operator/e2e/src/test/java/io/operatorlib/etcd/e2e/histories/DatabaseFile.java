package io.operatorlib.etcd.e2e.histories;

import io.operatorlib.quickstart.EtcdAdmin;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import testsupport.Await;

/** The database of a running member. etcd maps it into memory, so it serves a changed byte at once. */
record DatabaseFile(Path path) {
    /** So many large values after one that no later write touches its page, and copies the old byte. */
    private static final int FILLERS = 6;

    /** It is found among the open files of the process, with or without a volume. */
    static DatabaseFile of(String member) {
        try (var files = Files.list(Path.of("/proc/" + EtcdAdmin.process(member).pid() + "/fd"))) {
            return new DatabaseFile(
                    files.filter(DatabaseFile::isDatabase).findFirst().orElseThrow());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean isDatabase(Path descriptor) {
        try {
            return Files.readSymbolicLink(descriptor).endsWith("member/snap/db");
        } catch (IOException _) {
            return false; // a connection that has been closed since
        }
    }

    /** Writes a value to the cluster db, changes one of its bytes in this file only, and returns it as it was written. */
    String changeAByte(Site site, Site.Security security, String key) {
        return site.ask(
                "db",
                0,
                security,
                etcd -> changeAByte(
                        key,
                        (name, value) -> etcd.getKVClient()
                                .put(Site.bytes(name), Site.bytes(value))
                                .orTimeout(1, TimeUnit.MINUTES)
                                .join()));
    }

    /** The same with any client, which writes a key and its value. */
    String changeAByte(String key, BiConsumer<String, String> put) {
        String value = UUID.randomUUID().toString();
        String last = UUID.randomUUID().toString();
        put.accept(key, value);
        for (int i = 1; i <= FILLERS; i++) {
            String filler = (i == FILLERS ? last : "") + ".".repeat(8_000);
            put.accept("filler", filler);
        }
        Await.until("the member has stored the value", () -> text().contains(last));
        String text = text();
        try (var file = new RandomAccessFile(path.toFile(), "rw")) {
            // one of them is in use, and the others are on free pages
            for (int at = text.indexOf(value); at >= 0; at = text.indexOf(value, at + 1)) {
                file.seek(at);
                file.write('X');
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return value;
    }

    private String text() {
        try {
            return Files.readString(path, StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
