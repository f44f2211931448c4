package org.candour.application.common.search;

import java.util.List;
import java.util.function.Predicate;
import org.candour.application.common.journal.JournalFormat;
import org.candour.application.common.referral.UnacceptedReferral;
import org.candour.application.common.store.StoredValue;
import org.candour.application.common.store.referral.ReferralFile;
import org.candour.application.common.words.AnswerTexts;
import org.candour.domain.journal.JournalEntry;

/** Extracts the text of answers, in the units that a search matches against. */
public final class SearchableText {
  private SearchableText() {}

  /** Whether any answer of the entry matches. */
  public static boolean matches(JournalEntry entry, Predicate<String> matcher) {
    return entry.event().answers().values().stream().flatMap(AnswerTexts::of).anyMatch(matcher);
  }

  /** Whether any answer, the name of a file or the reason for declining matches. */
  public static boolean matches(UnacceptedReferral referral, Predicate<String> matcher) {
    return referral.caseFile().journal().stream().anyMatch(entry -> matches(entry, matcher))
        || referral.content().files().stream().map(ReferralFile::name).anyMatch(matcher)
        || matcher.test(referral.content().reason());
  }

  /**
   * Whether any stored personal value matches. This ignores who may see it, so it only selects what
   * is then searched through the user's own view.
   */
  public static boolean mayMatch(List<StoredValue> values, Predicate<String> matcher) {
    return values.stream()
        .flatMap(value -> value.content().stream())
        .map(content -> JournalFormat.readValue(content.array()))
        .flatMap(AnswerTexts::of)
        .anyMatch(matcher);
  }
}
