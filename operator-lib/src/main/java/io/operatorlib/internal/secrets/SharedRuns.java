package io.operatorlib.internal.secrets;

import java.util.Arrays;
import java.util.BitSet;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the runs of twelve or more characters that a message shares with confidential texts. A parser quotes the part of a value at
 * which it has failed, and each parser cuts at places of its own.
 *
 * <p><b>Flow.</b> Leave out what ordinary messages have too: the schemes and hosts of URLs, and in a file the words in lower case →
 * index a block of the rest at every fifth character, so that each run has a whole block → look up each block of a message, and compare
 * its surroundings. So the time follows the length of the message, and not that of the texts.
 */
final class SharedRuns {
    /** A shorter run is often an ordinary word. */
    static final int SHORTEST = 12;

    private static final int BLOCK = 8;

    /** How far a run of the shortest length can reach beyond its block. */
    private static final int REACH = SHORTEST - BLOCK;

    /** A longer line is no passphrase, so only its words are searched for. */
    private static final int LONGEST_PHRASE = 128;

    /** A longer word in lower case is neither prose nor the name of a setting. */
    private static final int LONGEST_WORD = 31;

    private static final Pattern SPACE = Pattern.compile("\\s++");

    /** The scheme of a URL, and its host and port, which follow the login if there is one. */
    private static final Pattern ADDRESS = Pattern.compile(
            "(?:[a-z][a-z0-9+.:-]{0,31}://|@)[\\w.-]++(?::\\d++)?+(?![^\\s\"]{0,256}@)|[a-z][a-z0-9+.:-]{0,31}://");

    private static final Pattern HOST = Pattern.compile(
            "(?<![\\w.-])[a-z0-9-]{1,63}+(?:\\.[a-z0-9-]{1,63}+){1,10}+(?<=\\.[a-z]{2,12})(?![\\w.-])(?::\\d++)?+");

    /** The parts of the texts, separated by a character that messages lack. */
    private final String searched;

    /** Sorted. Each has the hash of a block in its upper half, and its position in the lower one. */
    private final long[] blocks;

    private final boolean hasSpaces;

    SharedRuns(Set<String> texts) {
        this.searched = texts.stream()
                .flatMap(SharedRuns::splitFile)
                .distinct()
                .flatMap(part -> part.contains("://") ? ADDRESS.splitAsStream(part) : Stream.of(part))
                .flatMap(part -> part.contains(".") ? HOST.splitAsStream(part) : Stream.of(part))
                .filter(part -> part.length() >= SHORTEST)
                .collect(Collectors.joining("\0"));
        this.hasSpaces = searched.contains(" ");
        this.blocks = new long[Math.ceilDiv(Math.max(0, searched.length() - BLOCK + 1), REACH + 1)];
        Arrays.setAll(blocks, i -> hash(searched, i * (REACH + 1)) + i * (REACH + 1L));
        Arrays.sort(blocks);
    }

    private static Stream<String> splitFile(String text) {
        if ((text.length() <= LONGEST_PHRASE && !text.contains("\n"))
                || !SPACE.matcher(text).find()) {
            return Stream.of(text);
        }
        return SPACE.splitAsStream(text).filter(word -> word.length() >= SHORTEST && !isOrdinary(word));
    }

    private static boolean isOrdinary(String word) {
        return word.length() <= LONGEST_WORD
                && word.chars().noneMatch(each -> Character.isDigit(each) || Character.isUpperCase(each));
    }

    private static long hash(String text, int start) {
        int hash = 0;
        for (int at = start; at < start + BLOCK; at++) {
            hash = 131 * hash + text.charAt(at);
        }
        return (long) hash << Integer.SIZE;
    }

    /** Tells whether a run can span several words of a message. */
    boolean hasSpaces() {
        return hasSpaces;
    }

    /** Marks the runs in a part of a message. */
    void mark(String message, int start, int end, BitSet found) {
        for (int at = start; blocks.length > 0 && at + BLOCK <= end; at++) {
            long hash = hash(message, at);
            int first = Arrays.binarySearch(blocks, hash);
            int i = first < 0 ? -first - 1 : first;
            // a text that repeats itself has many equal blocks, of which one whole match is enough
            while (i < blocks.length
                    && blocks[i] >> Integer.SIZE == hash >> Integer.SIZE
                    && !markAround(message, at, (int) blocks[i], found)) {
                i++;
            }
        }
    }

    /** Marks the run around a block, and tells whether it reaches as far as it can. The neighbouring blocks continue it. */
    private boolean markAround(String message, int at, int position, BitSet found) {
        if (!message.regionMatches(at, searched, position, BLOCK)) {
            return false;
        }
        int before = 0;
        while (before < REACH && message.regionMatches(at - before - 1, searched, position - before - 1, 1)) {
            before++;
        }
        int length = BLOCK;
        while (length < SHORTEST && message.regionMatches(at + length, searched, position + length, 1)) {
            length++;
        }
        if (before + length >= SHORTEST) {
            found.set(at - before, at + length);
        }
        return (before == REACH || at == before) && (length == SHORTEST || at + length == message.length());
    }
}
