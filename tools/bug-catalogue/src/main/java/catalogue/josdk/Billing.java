package catalogue.josdk;

import java.util.Optional;

/** An external system in which each tenant has an account. It sends its confirmations to a contact. */
public interface Billing {
    /** Opens a new account, even if the owner has one, and returns its number. */
    int open(String owner, String contact);

    Optional<Integer> find(String owner);

    void close(int account, String contact);
}
