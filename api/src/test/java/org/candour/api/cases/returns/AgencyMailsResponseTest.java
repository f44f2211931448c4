package org.candour.api.cases.returns;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The last mails to agencies")
class AgencyMailsResponseTest {
  @Test
  void omit_mails_sent_to_others() {
    Instant at = Instant.parse("2026-01-14T09:00:00Z");
    Map<String, Instant> told =
        Map.of("review-1/returns/agency:police", at, "review-1/decide/body:panel", at);
    assertEquals(
        List.of(new AgencyMailsResponse.LastMail("review-1", "returns", "police", at)),
        AgencyMailsResponse.of(told).mails());
  }
}
