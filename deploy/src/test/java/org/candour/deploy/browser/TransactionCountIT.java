package org.candour.deploy.browser;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.candour.deploy.launch.DatabaseClient;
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
        v.refers(
            "case-referral",
            "education-service",
            BrowserUser.weekdaysAgo(10),
            Map.of(
                "child-name",
                "Child Hazel",
                "born",
                "2014-03-02",
                "scr-likely",
                "no",
                "case-kind",
                "near-miss"));
    v.signInAs("Fiona Grant");
    v.opensManualForm(aCase, "circulated");
    v.answersTheRest();
    v.happened(BrowserUser.weekdaysAgo(6));
    return new TransactionCounter(new DatabaseClient(BrowserExtension.service().home()))
        .during(
            () -> {
              v.press("Record");
              v.assertShows("Your changes have been recorded");
            });
  }
}
