package org.candour.persistence;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.Optional;
import org.candour.proof.Octets;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@OnDatabase
@DisplayName("A rate limit stored in the database")
class AskedOftenTest {
  private static final Duration HOUR = Duration.ofHours(1);

  /** Takes a token in a separate transaction, as each node does. */
  private static Optional<Duration> ask(TestStore db, String who, int holds, Duration one) {
    Octets bucket = Octets.utf8(who + db.here()).sha256();
    return db.get(tx -> tx.asked().take(bucket, holds, one));
  }

  @Test
  void is_counted_together_whichever_node_is_asked(TestStore db) {
    for (int i = 0; i < 3; i++) {
      assertEquals(Optional.empty(), ask(db, "a", 3, HOUR));
    }
    Duration wait = ask(db, "a", 3, HOUR).orElseThrow();
    assertTrue(wait.compareTo(HOUR) <= 0 && wait.compareTo(HOUR.minusMinutes(5)) > 0, "" + wait);
    assertEquals(Optional.empty(), ask(db, "b", 3, HOUR), "somebody else");
    db.run(tx -> tx.asked().giveBack(Octets.utf8("a" + db.here()).sha256(), HOUR));
    assertEquals(Optional.empty(), ask(db, "a", 3, HOUR), "one was for nothing");
    assertTrue(ask(db, "a", 3, HOUR).isPresent());
  }

  @Test
  void is_forgotten_once_it_says_nothing_any_more(TestStore db) {
    ask(db, "long", 1, HOUR);
    ask(db, "short", 1, Duration.ofNanos(1_000));
    assertTrue(db.get(tx -> tx.asked().forget()) > 0);
    assertEquals(0, (int) db.get(tx -> tx.asked().forget()));
    assertTrue(ask(db, "long", 1, HOUR).isPresent());
    assertEquals(Optional.empty(), ask(db, "short", 1, HOUR));
  }
}
