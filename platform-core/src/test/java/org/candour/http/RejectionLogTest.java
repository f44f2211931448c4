package org.candour.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import org.candour.application.common.security.RecordedSecurityLog;
import org.candour.domain.tenancy.PersonId;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A rejected request")
class RejectionLogTest {
  private Instant now = Instant.parse("2026-03-02T09:00:00Z");
  private final RejectionLog rejections = new RejectionLog(() -> now);

  @Test
  void is_logged_immediately_and_then_once_a_minute_with_a_count() {
    try (RecordedSecurityLog log = RecordedSecurityLog.start()) {
      for (int i = 0; i < 10; i++) {
        rejections.recordRejection(Rejection.FORM);
      }
      now = now.plusSeconds(60);
      rejections.recordRejection(Rejection.FORM);
      rejections.recordRejection(Rejection.FORM);

      assertThat(log.lines())
          .containsExactly(
              "{event=csrf-rejected, reason=form, count=1}",
              "{event=csrf-rejected, reason=form, count=10}");
    }
  }

  @Test
  void is_logged_separately_for_each_kind_and_user() {
    try (RecordedSecurityLog log = RecordedSecurityLog.start()) {
      rejections.recordRejection(Rejection.TOKEN);
      rejections.recordRejection(Rejection.FLOOD);
      for (String user : List.of("mo", "ann", "mo")) {
        rejections.recordRejection(Rejection.NOT_FOUND, new PersonId(user), entry -> entry);
      }

      assertThat(log.lines())
          .containsExactly(
              "{event=token-rejected, reason=token, count=1}",
              "{event=rate-limited, reason=flood, count=1}",
              "{event=access-refused, person=mo, reason=not-found, count=1}",
              "{event=access-refused, person=ann, reason=not-found, count=1}");
    }
  }
}
