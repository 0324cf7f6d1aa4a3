package io.operatorlib.etcd.internal.jobs.snapshot.content;

/** A file that cannot be read as a database of etcd. Its message continues a sentence: "it ...". */
public final class ContentException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public ContentException(String message) {
        super(message);
    }
}
