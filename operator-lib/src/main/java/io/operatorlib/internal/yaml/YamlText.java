package io.operatorlib.internal.yaml;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.IntStream;

/** Decodes text files as people and Windows save them: UTF-8, UTF-16 and UTF-32, with and without a byte order mark. */
public final class YamlText {
    /** Byte order marks; the longer ones first, because one begins with another. */
    private static final Map<Charset, byte[]> MARKS = new LinkedHashMap<>();

    static {
        MARKS.put(Charset.forName("UTF-32LE"), new byte[] {(byte) 0xff, (byte) 0xfe, 0, 0});
        MARKS.put(Charset.forName("UTF-32BE"), new byte[] {0, 0, (byte) 0xfe, (byte) 0xff});
        MARKS.put(StandardCharsets.UTF_8, new byte[] {(byte) 0xef, (byte) 0xbb, (byte) 0xbf});
        MARKS.put(StandardCharsets.UTF_16LE, new byte[] {(byte) 0xff, (byte) 0xfe});
        MARKS.put(StandardCharsets.UTF_16BE, new byte[] {(byte) 0xfe, (byte) 0xff});
    }

    private YamlText() {}

    /**
     * Decodes a text that begins with an ASCII character.
     *
     * @throws IllegalArgumentException if it is neither UTF-8 nor marked as another encoding; the message names the line
     */
    public static String decode(byte[] bytes) {
        for (var mark : MARKS.entrySet()) {
            int length = mark.getValue().length;
            if (bytes.length >= length && Arrays.equals(bytes, 0, length, mark.getValue(), 0, length)) {
                return decode(bytes, length, mark.getKey());
            }
        }
        if (bytes.length > 1 && bytes[0] == 0 && bytes[1] != 0) {
            return decode(bytes, 0, StandardCharsets.UTF_16BE);
        }
        if (bytes.length > 1 && bytes[0] != 0 && bytes[1] == 0) {
            return decode(bytes, 0, StandardCharsets.UTF_16LE);
        }
        return decode(bytes, 0, StandardCharsets.UTF_8);
    }

    private static String decode(byte[] bytes, int from, Charset charset) {
        var in = ByteBuffer.wrap(bytes, from, bytes.length - from);
        var out = CharBuffer.allocate(bytes.length - from + 1); // no encoding has more characters than bytes
        if (charset.newDecoder().decode(in, out, true).isError()) {
            long line = 1
                    + IntStream.range(0, in.position())
                            .filter(index -> bytes[index] == '\n')
                            .count();
            throw new IllegalArgumentException("line " + line + " is not valid " + charset
                    + ": save the file as UTF-8, or convert it, for example with iconv -f WINDOWS-1252 -t UTF-8");
        }
        return out.flip().toString();
    }
}
