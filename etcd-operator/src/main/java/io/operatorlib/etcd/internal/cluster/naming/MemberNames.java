package io.operatorlib.etcd.internal.cluster.naming;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Names for new members: the cluster's name and five random characters. A name is used only once, because it stands for one
 * data directory. There are fourteen million suffixes, so that the name of a former member hardly ever returns.
 */
public final class MemberNames {
    // no vowels, which would make words, and no characters that look like others
    private static final String ALPHABET = "bcdfghjklmnpqrstvwxz2456789";
    private static final int LENGTH = 5;

    private MemberNames() {}

    /** Draws random names that are not taken. */
    public static List<String> draw(String cluster, long nonce, int number, Collection<String> taken) {
        var names = new ArrayList<String>();
        var used = new HashSet<>(taken);
        for (long state = nonce; names.size() < number; ) {
            state += 0x9E3779B97F4A7C15L;
            String name = cluster + "-" + suffix(mix(state));
            if (used.add(name)) {
                names.add(name);
            }
        }
        return names;
    }

    /** Tells whether a name has the form of those of this cluster's members. */
    public static boolean isOf(String cluster, String name) {
        return name.length() == cluster.length() + 1 + LENGTH
                && name.startsWith(cluster + "-")
                && name.chars().skip(cluster.length() + 1L).allMatch(letter -> ALPHABET.indexOf(letter) >= 0);
    }

    /** Random characters, for a name or a token. */
    public static String suffix(long random) {
        var suffix = new StringBuilder();
        long rest = random >>> 1;
        for (int i = 0; i < LENGTH; i++) {
            suffix.append(ALPHABET.charAt((int) (rest % ALPHABET.length())));
            rest /= ALPHABET.length();
        }
        return suffix.toString();
    }

    /** A text in which an asterisk replaces the random part of members' names, so that each attempt gives the same text. */
    public static String mask(String cluster, String text) {
        return text.replaceAll(
                "\\b" + Pattern.quote(cluster) + "-[" + ALPHABET + "]{" + LENGTH + "}\\b",
                Matcher.quoteReplacement(cluster + "-*"));
    }

    // the last step of SplitMix64: similar states give unrelated names
    private static long mix(long state) {
        long z = (state ^ (state >>> 30)) * 0xBF58476D1CE4E5B9L;
        z = (z ^ (z >>> 27)) * 0x94D049BB133111EBL;
        return z ^ (z >>> 31);
    }
}
