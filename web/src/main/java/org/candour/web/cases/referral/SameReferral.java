package org.candour.web.cases.referral;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.candour.casework.cases.CaseView;
import org.candour.casework.command.Terms;
import org.candour.journal.Entry;
import org.candour.journal.Happening.ReviewOpened;
import org.candour.proof.Octets;
import org.candour.time.Civil;
import org.candour.web.form.Submitted;
import org.candour.web.form.TermsFields;
import org.candour.web.shared.Done;

/**
 * Deduplicates referrals. An identical referral sent from the same browser on the same day (after
 * Back, a reload or from another window) leads to the existing case.
 */
final class SameReferral {
  /** The form fields that describe the page state and not the case. */
  private static final Set<String> PAGES = Set.of("shown", "sure", "seen");

  /**
   * The CSRF token field. Its value identifies the browser, because it is the same on all of that
   * browser's pages.
   */
  private static final String BROWSER = "csrf";

  /** The deduplication day ends at 04:00, when a repeat is unlikely to straddle the boundary. */
  private static final Duration NIGHT = Duration.ofHours(4);

  /** A repeat within this time counts as a double click and gets the same response as the first. */
  private static final Duration PRESS = Duration.ofMinutes(1);

  private static final int LENGTH = 40;

  private SameReferral() {}

  /**
   * Returns the command options, with an idempotency key derived from the answers instead of from
   * the page.
   */
  static Terms terms(Submitted said, String of, Instant now) {
    Terms terms = TermsFields.terms(said);
    String answers =
        said.carried().stream()
            .filter(each -> !PAGES.contains(each.name()))
            .map(each -> each.name() + "=" + each.value())
            .sorted()
            .collect(Collectors.joining("\n", said.text(BROWSER) + "\n" + of + "\n", ""));
    String key =
        Civil.dayOf(now.minus(NIGHT))
            + "-"
            + Octets.utf8(answers).sha256().hex().substring(0, LENGTH);
    return new Terms(terms.basis(), terms.happened(), terms.why(), terms.seen(), Optional.of(key));
  }

  /** Chooses the flash message: the referral was received now, or had already been sent. */
  static Done done(CaseView view, String type, Instant now, Done first) {
    return view.history().stream()
        .filter(entry -> entry.what() instanceof ReviewOpened it && it.type().equals(type))
        .filter(entry -> entry.stamp().by().person().equals(view.caller().who().person()))
        .map(Entry::stamp)
        .reduce((earlier, later) -> later)
        .filter(stamp -> stamp.recorded().isBefore(now.minus(PRESS)))
        .map(stamp -> Done.SENT_BEFORE)
        .orElse(first);
  }
}
