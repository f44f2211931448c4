package org.candour.application.reporting.late;

import java.time.LocalDate;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;
import org.candour.domain.rule.Plural;
import org.candour.domain.rule.Sentence;
import org.candour.domain.time.DueDates;

/**
 * One piece of work that is behind, as its reader may see it.
 *
 * @param id identifies the work within its kind and reference
 * @param title what it is, in the policy's words; empty if the reader may not know
 * @param reference the reference of its case or matter; empty for a recurring task
 * @param source the review's published title, or else its reference
 * @param owner the name of an agency or group; empty if the reader may not know
 * @param groups the ids of the groups that answer for it
 * @param dates empty if it has no due date
 * @param statusText the standing in full, such as "Overdue, postponed to 30 June"
 * @param reason the latest reason, or a sentence that says why none is quoted
 * @param path its page below the partnership's, if the reader may open it
 */
public record LateItem(
    Kind kind,
    String id,
    String title,
    String reference,
    String source,
    String owner,
    Set<String> groups,
    Optional<DueDates> dates,
    Standing standing,
    String statusText,
    String reason,
    Optional<String> path) {

  /** By kind, and then oldest first. */
  public static final Comparator<LateItem> ORDER =
      Comparator.comparing(LateItem::kind)
          .thenComparing(item -> item.dates().map(DueDates::first).orElse(LocalDate.MAX))
          .thenComparing(LateItem::reference)
          .thenComparing(LateItem::id);

  public LateItem {
    groups = Set.copyOf(groups);
  }

  /** The kinds of work, in the order in which they are listed. */
  public enum Kind {
    REFERRAL("referral", "referrals"),
    REVIEW("review", "reviews"),
    ACTION("action", "actions"),
    RECURRING_TASK("recurring task", "recurring tasks"),
    BUSINESS("item of business", "items of business");

    private final String singular;
    private final String plural;

    Kind(String singular, String plural) {
      this.singular = singular;
      this.plural = plural;
    }

    public String heading() {
      return Sentence.capitalise(plural);
    }

    String noun(long number) {
      return Plural.choose(number, singular, plural);
    }
  }

  /** Why work is listed. Outstanding work has the first of these that applies. */
  public enum Standing {
    OVERDUE("is overdue", "are overdue"),
    DELAYED("is delayed", "are delayed"),
    PAST_TARGET("is past its target date", "are past their target dates"),
    POSTPONED("has been postponed", "have been postponed"),
    DROPPED("has been dropped", "have been dropped");

    private final String singular;
    private final String plural;

    Standing(String singular, String plural) {
      this.singular = singular;
      this.plural = plural;
    }

    String verb(long number) {
      return Plural.choose(number, singular, plural);
    }
  }
}
