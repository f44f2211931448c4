package org.candour.http;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A request rejected by a filter")
class RejectionLogTest {
  private Instant now = Instant.parse("2026-03-02T09:00:00Z");
  private final RejectionLog watch = new RejectionLog(() -> now);

  @Test
  void is_logged_immediately() {
    assertEquals(
        Optional.of("A token that does not hold was turned away."), watch.line(Rejection.TOKEN));
  }

  @Test
  void is_logged_once_a_minute_with_a_count() {
    watch.line(Rejection.FORM);
    for (int i = 0; i < 9; i++) {
      assertEquals(Optional.empty(), watch.line(Rejection.FORM));
    }
    now = now.plusSeconds(60);
    assertEquals(
        Optional.of(
            "A form that is not known to be of an open page was turned away: 10 times since the"
                + " last such line."),
        watch.line(Rejection.FORM));
    assertEquals(Optional.empty(), watch.line(Rejection.FORM));
  }

  @Test
  void is_logged_separately_for_each_kind() {
    watch.line(Rejection.FORM);
    assertEquals(
        Optional.of("Something that was asked too often in a short time was turned away."),
        watch.line(Rejection.FLOOD));
  }
}
