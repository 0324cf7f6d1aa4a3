package com.example.foreign;

/** Stands for a jar of model classes that does not refer to operator-lib. */
public final class Beans {
    private Beans() {}

    /** Only the type of a constant names it. */
    public static class NoteSpec {
        public String bean = "";
    }

    /** Gson creates it without a constructor. */
    public static class Signature {
        public final String author;

        public Signature(String author) {
            this.author = author;
        }
    }

    /** Only the type of a constant names it. */
    public static class Letter {
        public Signature signature = new Signature("");
    }

    /** No field has this type, so it has no metadata. */
    public static class Unlisted {
        public String text = "unlisted";
    }

    /** The same, but the program has the entry that the error asks for. */
    public static class Listed {
        public String text = "listed";
    }
}
