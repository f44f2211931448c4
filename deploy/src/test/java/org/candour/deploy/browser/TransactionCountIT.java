package org.candour.deploy.browser;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import org.candour.deploy.launch.DatabaseClient;
import org.candour.deploy.launch.SharedService;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Counts transactions. {@code CachedRequestsTest} in the core counts the assessments. */
@DisplayName("To record a step and show the next task")
@Tag("long")
class TransactionCountIT extends BrowserTest {

  private static final int MOST = 10;

  /** Tries several times, because background work sometimes adds transactions. */
  @Test
  void takes_at_most_ten_transactions() {
    BrowserUser v = new BrowserUser(page(), "stockport");
    List<Long> counted = new ArrayList<>();
    do {
      counted.add(toRecordAStep(v));
    } while (counted.size() < 5 && counted.get(counted.size() - 1) > MOST);
    long transactions = counted.get(counted.size() - 1);
    assertTrue(transactions > 1 && transactions <= MOST, () -> counted + " transactions");
  }

  private static long toRecordAStep(BrowserUser v) {
    v.signInAs("Sadia Rahman");
    String aCase =
        v.refersNearMiss("Child Hazel", LocalDate.of(2014, 3, 2), BrowserUser.weekdaysAgo(10));
    v.signInAs("Fiona Grant");
    v.opensManualForm(aCase, "circulated");
    v.answersTheRest();
    v.happened(BrowserUser.weekdaysAgo(6));
    long before = endedTransactions();
    v.press("Record");
    v.assertShows("Your changes have been recorded");
    return endedTransactions() - before;
  }

  private static long endedTransactions() {
    String sum =
        "select sum(variable_value) from information_schema.global_status"
            + " where variable_name in ('COM_COMMIT', 'COM_ROLLBACK')";
    return (long) Double.parseDouble(new DatabaseClient(SharedService.get().home()).query(sum));
  }
}
