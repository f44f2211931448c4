package org.candour.web.cases.referral;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import jakarta.ws.rs.core.MultivaluedHashMap;
import jakarta.ws.rs.core.MultivaluedMap;
import java.time.Duration;
import java.time.Instant;
import org.candour.application.cases.CaseView;
import org.candour.application.common.command.CommandOptions;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.ReviewEvent;
import org.candour.web.PathwayCaseFixture;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.form.FormData;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The same referral, sent again")
class ReferralDeduplicatorTest {
  private static final Instant EVENING = Instant.parse("2026-03-02T23:59:00Z");

  private static String key(Instant at, String... pairs) {
    MultivaluedMap<String, String> form = new MultivaluedHashMap<>();
    form.putSingle("fact-name", "Zoe");
    for (int i = 0; i < pairs.length; i += 2) {
      form.putSingle(pairs[i], pairs[i + 1]);
    }
    return ReferralDeduplicator.withContentKey(
            CommandOptions.now(), new FormData(form), "review", at)
        .key()
        .orElseThrow();
  }

  @Test
  void is_recognised_by_its_content_and_not_by_its_page() {
    String first = key(EVENING, "key", "one-of-a-page", "shown", "a:1", "stage", "send");
    assertEquals(first, key(EVENING.plusSeconds(120), "key", "of-another", "stage", "send"));
    assertNotEquals(first, key(EVENING, "fact-name", "Zoë"));
    assertNotEquals(first, key(EVENING, "csrf", "of-another-browser"));
    assertNotEquals(first, key(EVENING.plus(Duration.ofDays(1))));
  }

  @Test
  void is_reported_as_a_duplicate_unless_it_is_a_double_click() {
    CaseView view = new PathwayCaseFixture().view("manager");
    Instant opened =
        view.history().stream()
            .filter(entry -> entry.event() instanceof ReviewEvent.ReviewOpened)
            .map(JournalEntry::metadata)
            .findFirst()
            .orElseThrow()
            .recorded();
    assertEquals(
        FlashMessage.REFERRED,
        ReferralDeduplicator.flashMessage(
            view, "review", opened.plusSeconds(5), FlashMessage.REFERRED));
    assertEquals(
        FlashMessage.SENT_BEFORE,
        ReferralDeduplicator.flashMessage(
            view, "review", opened.plusSeconds(300), FlashMessage.REFERRED));
  }
}
