package catalogue.library;

/** The status of the three kinds on operator-lib. */
public record Status(boolean ready) {}
