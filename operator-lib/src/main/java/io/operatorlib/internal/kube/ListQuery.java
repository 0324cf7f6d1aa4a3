package io.operatorlib.internal.kube;

import com.google.common.base.Joiner;
import java.util.SortedMap;

/**
 * The objects to list or watch.
 *
 * @param namespace empty for all namespaces, and for cluster-scoped kinds
 * @param labels a label selector; empty for all
 * @param fields a field selector; empty for all
 * @param metadata whether only the metadata of each object is requested. A server may send more
 */
public record ListQuery(KindRef kind, String namespace, String labels, String fields, boolean metadata) {

    /** In a selection, in place of the value of a label: the label only has to exist. */
    public static final String ANY_VALUE = "*";

    public static ListQuery all(KindRef kind) {
        return new ListQuery(kind, "", "", "", false);
    }

    /** The objects that have the labels and the fields of a selection. */
    public static ListQuery matching(KindRef kind, SortedMap<String, String> labels, SortedMap<String, String> fields) {
        return all(kind).labelled(join(labels).replace("=" + ANY_VALUE, "")).where(join(fields));
    }

    private static String join(SortedMap<String, String> wanted) {
        return Joiner.on(',').withKeyValueSeparator('=').join(wanted);
    }

    public ListQuery in(String otherNamespace) {
        return new ListQuery(kind, otherNamespace, labels, fields, metadata);
    }

    public ListQuery labelled(String selector) {
        return new ListQuery(kind, namespace, selector, fields, metadata);
    }

    public ListQuery where(String fieldSelector) {
        return new ListQuery(kind, namespace, labels, fieldSelector, metadata);
    }

    public ListQuery onlyMetadata() {
        return new ListQuery(kind, namespace, labels, fields, true);
    }

    ListQuery at(KindRef located) {
        return new ListQuery(located, namespace, labels, fields, metadata);
    }
}
