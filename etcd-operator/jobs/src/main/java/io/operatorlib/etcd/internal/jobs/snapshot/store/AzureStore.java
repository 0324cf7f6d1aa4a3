package io.operatorlib.etcd.internal.jobs.snapshot.store;

import com.azure.core.exception.HttpResponseException;
import com.azure.core.http.HttpHeaderName;
import com.azure.core.util.BinaryData;
import com.azure.core.util.Context;
import com.azure.storage.blob.BlobContainerClient;
import com.azure.storage.blob.models.BlobRange;
import com.azure.storage.blob.options.BlobInputStreamOptions;
import com.azure.storage.blob.options.BlockBlobSimpleUploadOptions;
import com.azure.storage.blob.options.BlockBlobStageBlockOptions;
import com.azure.storage.blob.specialized.BlockBlobClient;
import com.google.common.base.Throwables;
import com.google.common.primitives.Ints;
import io.operatorlib.etcd.internal.snapshot.SnapshotException;
import io.operatorlib.etcd.internal.snapshot.SnapshotException.Reason;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Consumer;

/** A container of Azure Blob Storage. Each object is a block blob. */
final class AzureStore implements SnapshotStore {
    /** How much of a blob is read with one request. */
    private static final int BLOCK = 4 << 20;

    private final Target target;
    private final StoreHttp http;
    private final BlobContainerClient container;
    private final StoreErrors errors;

    AzureStore(Target target, StoreOptions options) {
        this.target = target;
        this.http = new StoreHttp(options, null);
        var account = new AzureAccess(options, http).client();
        this.container = account.getBlobContainerClient(target.bucket());
        this.errors = new StoreErrors(target.bucket(), account.getAccountUrl(), http, "");
    }

    private <T> T call(Callable<T> request) {
        try {
            return request.call();
        } catch (Exception e) { // the library wraps the errors of the network in several types
            throw translate(e);
        }
    }

    private SnapshotException translate(Exception error) {
        for (var cause : Throwables.getCausalChain(error)) {
            if (cause instanceof HttpResponseException refusal && refusal.getResponse() != null) {
                var answer = refusal.getResponse();
                return errors.refused(
                        answer.getStatusCode(),
                        answer.getHeaderValue(HttpHeaderName.fromString("x-ms-error-code")),
                        null);
            }
        }
        return errors.unreachable(error);
    }

    private BlockBlobClient blob(String key) {
        return container.getBlobClient(target.object(key)).getBlockBlobClient();
    }

    @Override
    public Upload create(String key) {
        return new PartUpload(new Blocks(key));
    }

    @Override
    public void put(String key, byte[] content) {
        new Blocks(key).send(1, content, content.length, true);
    }

    /** Blocks are staged, and become a blob when their list is committed. A blob of a single block is put at once. */
    private final class Blocks implements PartUpload.Parts {
        private final String key;
        private final List<String> ids = new ArrayList<>();

        Blocks(String key) {
            this.key = key;
        }

        @Override
        public void send(int number, byte[] bytes, int size, boolean last) {
            var data = BinaryData.fromByteBuffer(ByteBuffer.wrap(bytes, 0, size));
            byte[] md5 = StoreHttp.md5(bytes, size);
            if (number == 1 && last) {
                call(() -> blob(key)
                        .uploadWithResponse(
                                new BlockBlobSimpleUploadOptions(data).setContentMd5(md5), null, Context.NONE));
                return;
            }
            // all IDs of a blob must have the same length
            String id = Base64.getEncoder().encodeToString(Ints.toByteArray(number));
            ids.add(id);
            call(() -> blob(key)
                    .stageBlockWithResponse(
                            new BlockBlobStageBlockOptions(id, data).setContentMd5(md5), null, Context.NONE));
            if (last) {
                call(() -> blob(key).commitBlockList(ids, true));
            }
        }

        @Override
        public void abort() {
            if (!ids.isEmpty()) {
                delete(key);
            }
        }
    }

    @Override
    public InputStream open(String key) {
        var blocks = call(() -> blob(key).openInputStream(new BlobInputStreamOptions().setBlockSize(BLOCK)));
        // the library's stream throws unchecked exceptions
        return new InputStream() {
            @Override
            public int read() {
                return call(blocks::read);
            }

            @Override
            public int read(byte[] bytes, int offset, int length) {
                return call(() -> blocks.read(bytes, offset, length));
            }
        };
    }

    @Override
    public byte[] read(String key, long offset, int length) {
        var out = new ByteArrayOutputStream(length);
        for (long done = 0; done < length; done += BLOCK) {
            var range = new BlobRange(offset + done, Math.min(BLOCK, length - done));
            call(() -> blob(key).downloadStreamWithResponse(out, range, null, null, false, null, Context.NONE));
        }
        return out.toByteArray();
    }

    @Override
    public Optional<byte[]> get(String key) {
        try {
            return Optional.of(call(() -> blob(key).downloadContent().toBytes()));
        } catch (SnapshotException e) {
            if (e.reason() == Reason.SnapshotMissing) {
                return Optional.empty();
            }
            throw e;
        }
    }

    @Override
    public void scan(String folder, Consumer<Item> each) {
        call(() -> {
            container.listBlobsByHierarchy(target.object(folder) + "/").stream()
                    .filter(blob -> !Boolean.TRUE.equals(blob.isPrefix()))
                    .map(blob -> new Item(
                            target.key(blob.getName()),
                            blob.getProperties().getContentLength(),
                            blob.getProperties().getLastModified().toInstant()))
                    .forEach(each);
            return true;
        });
    }

    @Override
    public List<String> listFolders(String folder) {
        return call(() -> container.listBlobsByHierarchy(target.object(folder) + "/").stream()
                .filter(blob -> Boolean.TRUE.equals(blob.isPrefix()))
                .map(blob -> target.folder(blob.getName()))
                .toList());
    }

    @Override
    public void delete(String key) {
        call(() -> blob(key).deleteIfExists());
    }

    @Override
    public void deleteUnfinished(String folder, Instant before) {
        // Azure discards blocks that were not committed within a week
    }

    @Override
    public SnapshotException failed(IOException error) {
        return translate(error);
    }

    @Override
    public String url(String key) {
        return target.url(key);
    }

    @Override
    public void close() {
        http.close();
    }
}
