package io.operatorlib.etcd.internal.jobs.snapshot.content;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Remembers how the pages of a database hang together while its snapshot streams by. It keeps the branches, one page in a
 * hundred, and the root.
 *
 * <p>It may keep branches that are no longer in use, because a snapshot contains free pages too. No page in use points to them.
 */
public final class PageIndex {
    private static final int SMALLEST_PAGE = 4096;
    private static final int LARGEST_PAGE = 1 << 16;
    private static final int MAGIC = 0xED0CDAED;
    private static final int[] NONE = {};

    // positions in the first page, after its header: magic, version, size of a page, flags, root, ..., transaction
    private static final int MAGIC_AT = Page.HEADER;
    private static final int PAGE_SIZE_AT = Page.HEADER + 8;
    private static final int ROOT_AT = Page.HEADER + 16;
    private static final int TRANSACTION_AT = Page.HEADER + 48;

    /** How many bytes {@link #isBeginning} needs. */
    public static final int BEGINNING = MAGIC_AT + Integer.BYTES;

    private final Map<Integer, int[]> branches = new HashMap<>();
    private final @Nullable LastLeaves lastLeaves;
    private byte[] page = new byte[SMALLEST_PAGE];
    private int filled;
    private int number;
    private int root;
    private byte[] rootPage = {};
    private long transaction = -1;

    public PageIndex() {
        this(null);
    }

    /** @param lastLeaves gets each page; null if single pages of the file are cheap to read */
    public PageIndex(@Nullable LastLeaves lastLeaves) {
        this.lastLeaves = lastLeaves;
    }

    /** Tells whether a file that begins like this is a database of etcd. */
    public static boolean isBeginning(byte[] first) {
        return ByteBuffer.wrap(first).order(ByteOrder.LITTLE_ENDIAN).getInt(MAGIC_AT) == MAGIC;
    }

    /** Takes the next bytes of the file. */
    public void update(byte[] bytes, int offset, int length) {
        int from = offset;
        while (from < offset + length) {
            int taken = Math.min(page.length - filled, offset + length - from);
            System.arraycopy(bytes, from, page, filled, taken);
            filled += taken;
            from += taken;
            if (filled == page.length) {
                endPage();
            }
        }
    }

    private void endPage() {
        if (number == 0) {
            int size = readFirst();
            if (size > page.length) {
                page = Arrays.copyOf(page, size);
                return;
            }
        }
        if (number < 2) {
            readRoot();
        }
        if (number == root) {
            rootPage = page.clone();
        }
        var read = new Page(page, 0);
        if (read.type() == Page.BRANCH && read.number() == number && read.furtherPages() == 0) {
            addBranch(read);
        }
        if (lastLeaves != null) {
            lastLeaves.add(page, number);
        }
        number++;
        filled = 0;
    }

    private int readFirst() {
        var first = ByteBuffer.wrap(page).order(ByteOrder.LITTLE_ENDIAN);
        int size = first.getInt(PAGE_SIZE_AT);
        if (!isBeginning(page) || size < SMALLEST_PAGE || size > LARGEST_PAGE || Integer.bitCount(size) != 1) {
            throw new ContentException("does not begin like a database of etcd");
        }
        return size;
    }

    /** etcd writes the first two pages in turn. In a snapshot the first is the newer one; in a member's database either is. */
    private void readRoot() {
        var meta = ByteBuffer.wrap(page).order(ByteOrder.LITTLE_ENDIAN);
        if (isBeginning(page) && meta.getLong(TRANSACTION_AT) > transaction) {
            transaction = meta.getLong(TRANSACTION_AT);
            root = Math.toIntExact(meta.getLong(ROOT_AT));
        }
    }

    private void addBranch(Page branch) {
        int count = branch.count();
        if (Page.HEADER * (count + 1) > page.length) {
            return; // the rest of a value that looks like a branch
        }
        var children = new int[count];
        for (int i = 0; i < count; i++) {
            long child = branch.childNumber(i);
            if (child < 0 || child > Integer.MAX_VALUE) {
                return;
            }
            children[i] = (int) child;
        }
        branches.put(number, children);
    }

    int pageSize() {
        if (number == 0) {
            throw new ContentException("is shorter than a page");
        }
        return page.length;
    }

    int pages() {
        return number;
    }

    int root() {
        return root;
    }

    /** Where {@link #rootPage} is in the file. */
    public long rootOffset() {
        return (long) root * page.length;
    }

    /** The first page of the root, as it streamed by. */
    public byte[] rootPage() {
        return rootPage.clone();
    }

    /** The children of a branch; none if the page is a leaf. */
    int[] children(int page) {
        return branches.getOrDefault(page, NONE);
    }
}
