package org.candour.http;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A request rejected by a filter")
class RejectionLogTest {
  private Instant now = Instant.parse("2026-03-02T09:00:00Z");
  private final RejectionLog rejections = new RejectionLog(() -> now);

  @Test
  void is_logged_immediately() {
    assertEquals(Optional.of("An invalid token was rejected."), rejections.line(Rejection.TOKEN));
  }

  @Test
  void is_logged_once_a_minute_with_a_count() {
    rejections.line(Rejection.FORM);
    for (int i = 0; i < 9; i++) {
      assertEquals(Optional.empty(), rejections.line(Rejection.FORM));
    }
    now = now.plusSeconds(60);
    assertEquals(
        Optional.of(
            "A form with an invalid or expired security token was rejected: 10 times since"
                + " this was last logged."),
        rejections.line(Rejection.FORM));
    assertEquals(Optional.empty(), rejections.line(Rejection.FORM));
  }

  @Test
  void is_logged_separately_for_each_kind() {
    rejections.line(Rejection.FORM);
    assertEquals(
        Optional.of("A request over the rate limit was rejected."),
        rejections.line(Rejection.FLOOD));
  }
}
