package org.candour.application.reporting.late;

import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.candour.domain.rule.Plural;
import org.candour.domain.rule.Sentence;
import org.candour.domain.time.DueDates;

/**
 * One piece of work that is behind. Every reader gets the policy's words and the dates. Only one
 * who can open its record gets typed text and a path.
 *
 * @param id identifies the work within its kind and reference
 * @param title what it is; empty for an action that the reader cannot open
 * @param reference the reference of its case or matter; empty for a recurring task
 * @param source the review's published title, or else its reference
 * @param tasks what is behind in it, worst first. There is at least one
 * @param delay the kind of its delay; may be empty
 * @param reason the latest reason; may be empty
 * @param path its page below the partnership's
 * @param typeName what its live review is called by those who cannot open it; may be empty
 */
public record LateItem(
    Kind kind,
    String id,
    String title,
    String reference,
    String source,
    Standing standing,
    List<LateTask> tasks,
    String delay,
    String reason,
    Optional<String> path,
    String typeName) {

  /** By kind, and then oldest first, beginning with what is overdue. */
  public static final Comparator<LateItem> ORDER =
      Comparator.comparing(LateItem::kind)
          .thenComparing(item -> item.standing() != Standing.OVERDUE)
          .thenComparing(item -> item.tasks().get(0).first().orElse(LocalDate.MAX))
          .thenComparing(LateItem::reference)
          .thenComparing(LateItem::id);

  public LateItem {
    tasks = List.copyOf(tasks);
  }

  /** Returns the one task that stands for it: its own time limit if that is as bad as any. */
  public LateTask lead() {
    LateTask worst = tasks.get(0);
    return tasks.stream()
        .filter(task -> task.ofReview() && task.standing() == worst.standing())
        .findFirst()
        .orElse(worst);
  }

  /** Whether it is overdue by one task's date, rather than by its own time limit. */
  public boolean isDatedByTask() {
    return lead().standing() == Standing.OVERDUE && !lead().ofReview();
  }

  LateCounts.Key key() {
    return LateCounts.Key.of(
        kind,
        standing,
        tasks.stream().anyMatch(task -> task.ofReview() && task.standing() == standing));
  }

  /** Returns its reference or, for an imported review, the name that the reader may see. */
  public String label() {
    return reference.equals(LateSources.PAST_REVIEW) ? source : reference;
  }

  /** Returns the work of a case as someone who cannot open that case sees it. */
  public LateItem withoutTypedText() {
    boolean ofReview = !typeName.isEmpty();
    boolean action = kind == Kind.ACTION;
    return new LateItem(
        kind,
        id,
        action ? "" : (ofReview ? typeName : title),
        reference,
        reference,
        standing,
        action && ofReview ? List.of(lead().named(typeName + " " + reference)) : tasks,
        delay,
        "",
        Optional.empty(),
        typeName);
  }

  public Optional<DueDates> dates() {
    return lead().dates();
  }

  /** Returns its standing in full, such as "Overdue, postponed to 30 June". */
  public String statusText() {
    if (delay.isEmpty()) {
      return lead().status();
    }
    return lead().standing() == Standing.DELAYED
        ? delay
        : lead().status() + ", " + Sentence.uncapitalise(delay);
  }

  /** The kinds of work, in the order in which they are listed. */
  public enum Kind {
    REVIEW("review", "reviews"),
    REFERRAL("referral", "referrals"),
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
    WAITING("has waited over 3 months", "have waited over 3 months"),
    CHALLENGED("has been challenged or sent back", "have been challenged or sent back"),
    /** It also counts as overdue, as it does in every other figure. */
    AWAITING_SIGN_OFF("is awaiting sign-off", "are awaiting sign-off"),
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
