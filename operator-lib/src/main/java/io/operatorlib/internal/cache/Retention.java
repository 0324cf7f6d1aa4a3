package io.operatorlib.internal.cache;

import com.google.gson.JsonObject;
import io.operatorlib.internal.kube.ListQuery;

/**
 * Decides of which objects a {@link Store} keeps the content. Of the others it keeps the name, the version and the owners.
 * Called on the informer's thread.
 */
public interface Retention {
    /** Keeps the content of all objects. */
    Retention ALL = _ -> true;

    /** Keeps no content, and requests none. */
    Retention METADATA = new Retention() {
        @Override
        public boolean keeps(JsonObject object) {
            return false;
        }

        @Override
        public boolean metadataSuffices(ListQuery query) {
            return true;
        }
    };

    /** Tells whether to keep the content of an object that has arrived. */
    boolean keeps(JsonObject object);

    /** Called before each list, and may wait. Tells whether the list and the watch after it request only metadata. */
    default boolean metadataSuffices(ListQuery query) throws InterruptedException {
        return false;
    }
}
