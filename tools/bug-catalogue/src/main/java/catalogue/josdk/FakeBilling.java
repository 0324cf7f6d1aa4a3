package catalogue.josdk;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Accounts in memory. */
public final class FakeBilling implements Billing {
    private final Map<Integer, String> owners = new HashMap<>();
    private int opened;

    @Override
    public synchronized int open(String owner, String contact) {
        owners.put(++opened, owner);
        return opened;
    }

    @Override
    public synchronized Optional<Integer> find(String owner) {
        return owners.keySet().stream()
                .filter(account -> owners.get(account).equals(owner))
                .findFirst();
    }

    @Override
    public synchronized void close(int account, String contact) {
        owners.remove(account);
    }

    public synchronized void assertAccounts(int expected) {
        assertEquals(expected, owners.size(), "accounts");
    }
}
