package io.operatorlib.internal.secrets;

import com.google.gson.Gson;
import com.google.gson.JsonPrimitive;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.BitSet;
import java.util.List;
import java.util.stream.Stream;

/**
 * A message, and the places in it that have a confidential text. All places are marked before any is replaced, so the result does not
 * depend on the order of values that overlap.
 */
public final class MarkedMessage {
    private static final String MASK = "***";

    /** A shorter text is often a part of an unrelated word. */
    private static final int SHORTEST_WITHIN_WORD = 8;

    /** Escapes the characters of HTML, as Gson does by default. */
    private static final Gson ESCAPING = new Gson();

    private final String message;
    private final BitSet found = new BitSet();

    // most messages consist of short words without escapes, so these spare most searches
    private int longestWord;
    private int startOfLongWords = Integer.MAX_VALUE;
    private int endOfLongWords;
    private boolean hasEscapes;

    public MarkedMessage(String message) {
        this.message = message;
        int start = 0;
        for (int at = 0; at <= message.length(); at++) {
            char each = at < message.length() ? message.charAt(at) : ' ';
            if (each <= ' ') {
                longestWord = Math.max(longestWord, at - start);
                if (at - start >= SharedRuns.SHORTEST) {
                    startOfLongWords = Math.min(startOfLongWords, start);
                    endOfLongWords = at;
                }
                start = at + 1;
            } else if (each == '%' || each == '+' || each == '\\' || each == '\'') {
                hasEscapes = true;
            }
        }
    }

    /** Marks where the message has a text, also as a request would have encoded it: in a URL, in JSON, in SQL or in Base64. */
    void mark(String text) {
        if (text.length() > message.length()) {
            return; // no encoding makes it shorter
        }
        markExactly(text);
        if (text.length() <= longestWord) {
            markInBase64(text);
        }
        if (hasEscapes && !text.chars().allMatch(each -> each < 0x80 && Character.isLetterOrDigit(each))) {
            String inForm = URLEncoder.encode(text, StandardCharsets.UTF_8);
            String inJson = new JsonPrimitive(text).toString();
            String escaped = ESCAPING.toJson(text);
            Stream.of(
                            inForm,
                            inForm.replace("+", "%20"),
                            inJson.substring(1, inJson.length() - 1),
                            escaped.substring(1, escaped.length() - 1),
                            text.replace("'", "''"))
                    .forEach(this::markExactly);
        }
    }

    /** Marks where the message has a part of a text. */
    void mark(SharedRuns runs) {
        if (runs.hasSpaces()) {
            runs.mark(message, 0, message.length(), found);
        } else if (endOfLongWords > 0) {
            runs.mark(message, startOfLongWords, endOfLongWords, found);
        }
    }

    /**
     * Marks each word of Base64 that encodes the text, alone or within a longer text such as {@code user:password}. Base64 encodes three
     * bytes at a time, so the text has three forms, depending on the number of bytes before it. The characters at both ends of a form also
     * have bits of the neighbouring bytes, so they are left out of the search.
     */
    private void markInBase64(String text) {
        for (int before = 0; before < 3; before++) {
            byte[] shifted = (" ".repeat(before) + text).getBytes(StandardCharsets.UTF_8);
            String form =
                    Base64.getEncoder().encodeToString(shifted).substring((before * 8 + 5) / 6, shifted.length * 8 / 6);
            markWordsWith(form);
            markWordsWith(form.replace('+', '-').replace('/', '_')); // the alphabet for URLs
        }
    }

    private void markWordsWith(String form) {
        int start = message.indexOf(form);
        while (start >= 0) {
            int end = start + form.length();
            while (isBase64(start - 1)) {
                start--;
            }
            while (isBase64(end)) {
                end++;
            }
            while (message.startsWith("=", end)) {
                end++;
            }
            found.set(start, end);
            start = message.indexOf(form, end);
        }
    }

    private boolean isBase64(int index) {
        if (index < 0 || index >= message.length()) {
            return false;
        }
        char each = message.charAt(index);
        return each < 0x80 && (Character.isLetterOrDigit(each) || "+/-_".indexOf(each) >= 0);
    }

    /** A short text counts only as a whole word, so the password {@code admin} leaves "administrator" readable. */
    private void markExactly(String text) {
        for (int at = message.indexOf(text); at >= 0; at = message.indexOf(text, at + text.length())) {
            int end = at + text.length();
            if (text.length() >= SHORTEST_WITHIN_WORD || !(isLetter(at - 1) || isLetter(end))) {
                found.set(at, end);
            }
        }
    }

    private boolean isLetter(int index) {
        return index >= 0 && index < message.length() && Character.isLetter(message.charAt(index));
    }

    public boolean hasMarks() {
        return !found.isEmpty();
    }

    /** Removes each mark that lies wholly within a public name. Readers know that name, so a mask in it would tell them the value. */
    public void spare(String name) {
        for (int at = message.indexOf(name); at >= 0 && !name.isEmpty(); at = message.indexOf(name, at + 1)) {
            int start = found.nextSetBit(at > 0 && found.get(at - 1) ? found.nextClearBit(at) : at);
            while (start >= 0 && found.nextClearBit(start) <= at + name.length()) {
                found.clear(start, found.nextClearBit(start));
                start = found.nextSetBit(start);
            }
        }
    }

    /** The texts at the marked places. */
    List<String> listMarked() {
        var marked = new ArrayList<String>();
        int end = 0;
        for (int start = found.nextSetBit(0); start >= 0; start = found.nextSetBit(end)) {
            end = found.nextClearBit(start);
            marked.add(message.substring(start, end));
        }
        return marked;
    }

    /** The message with {@code ***} at each marked place. */
    public String mask() {
        if (found.isEmpty()) {
            return message;
        }
        var masked = new StringBuilder();
        int end = 0;
        for (int start = found.nextSetBit(0); start >= 0; start = found.nextSetBit(end)) {
            masked.append(message, /* start= */ end, /* end= */ start).append(MASK);
            end = found.nextClearBit(start);
        }
        return masked.append(message, end, message.length()).toString();
    }
}
