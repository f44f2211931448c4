package org.candour.web.cases.referral;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.candour.application.cases.CaseView;
import org.candour.application.common.command.CommandOptions;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.ReviewEvent.ReviewOpened;
import org.candour.domain.time.LondonTime;
import org.candour.proof.ByteString;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.form.FormData;
import org.candour.web.common.savedforms.DraftToken;

/**
 * Deduplicates referrals. An identical referral sent from the same browser on the same day (after
 * Back, a reload or from another window) leads to the existing case.
 */
final class ReferralDeduplicator {
  /** The form fields that describe the page state and not the case. */
  private static final Set<String> PAGE_STATE_FIELDS =
      Set.of("shown", "sure", "seen", DraftToken.FIELD);

  /**
   * The CSRF token field. Its value identifies the browser, because it is the same on all of that
   * browser's pages.
   */
  private static final String CSRF_FIELD = "csrf";

  /** The deduplication day ends at 04:00, when a repeat is unlikely to straddle the boundary. */
  private static final Duration DAY_OFFSET = Duration.ofHours(4);

  /** A repeat within this time counts as a double click and gets the same response as the first. */
  private static final Duration DOUBLE_CLICK_WINDOW = Duration.ofMinutes(1);

  private static final int HASH_LENGTH = 40;

  private ReferralDeduplicator() {}

  /**
   * Returns the command options, with an idempotency key derived from the answers instead of from
   * the page.
   */
  static CommandOptions withContentKey(
      CommandOptions options, FormData formData, String scope, Instant now) {
    String answers =
        formData.carried().stream()
            .filter(each -> !PAGE_STATE_FIELDS.contains(each.name()))
            .map(each -> each.name() + "=" + each.value())
            .sorted()
            .collect(Collectors.joining("\n", formData.text(CSRF_FIELD) + "\n" + scope + "\n", ""));
    String key =
        LondonTime.dayOf(now.minus(DAY_OFFSET))
            + "-"
            + ByteString.utf8(answers).sha256().hex().substring(0, HASH_LENGTH);
    return options.withKey(Optional.of(key));
  }

  /** Chooses the flash message: the referral was received now, or had already been sent. */
  static FlashMessage flashMessage(CaseView view, String type, Instant now, FlashMessage first) {
    return view.history().stream()
        .filter(
            entry ->
                entry.event() instanceof ReviewOpened reviewOpened
                    && reviewOpened.type().equals(type))
        .filter(entry -> entry.metadata().by().person().equals(view.caller().user().person()))
        .map(JournalEntry::metadata)
        .reduce((earlier, later) -> later)
        .filter(metadata -> metadata.recorded().isBefore(now.minus(DOUBLE_CLICK_WINDOW)))
        .map(metadata -> FlashMessage.SENT_BEFORE)
        .orElse(first);
  }
}
