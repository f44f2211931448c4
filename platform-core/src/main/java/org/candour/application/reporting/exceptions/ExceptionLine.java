package org.candour.application.reporting.exceptions;

import org.candour.domain.framework.Framework;
import org.candour.domain.rule.Sentence;
import org.candour.engine.summary.ExceptionItem;
import org.candour.engine.summary.ExceptionItem.Detail;
import org.candour.engine.summary.ExceptionItem.Kind;

/**
 * An exception in words, the same on every page and paper.
 *
 * @param title such as "Time limit missed" or "Decided without the police"
 * @param note such as the name of its step; may be empty
 * @param owner a post, a group or an agency
 * @param when such as "29 working days late", or its date
 * @param dates such as "Due 9 February 2027, done 22 March 2027"; may be empty
 */
public record ExceptionLine(
    ExceptionItem item, String title, String note, String owner, String when, String dates) {

  public static ExceptionLine of(ExceptionItem item, Framework framework) {
    return new ExceptionLine(
        item, title(item), note(item), item.owner().nameIn(framework), when(item), dates(item));
  }

  public Kind kind() {
    return item.kind();
  }

  /** Returns a few words that can stand alone, such as "Time limit missed by 6 working days". */
  public String brief() {
    return item.timing()
        .filter(any -> kind() == Kind.LIMIT_MISSED)
        .flatMap(ExceptionItem.Timing::lateBy)
        .map(late -> title + " by " + late)
        .orElse(title);
  }

  private static String title(ExceptionItem item) {
    return switch (item.detail()) {
      case FIRST_LIMIT_MISSED, NATIONAL_LIMIT_MISSED, RETURN_LATE -> item.kind().label();
      case FIRST_LIMIT_EXTENDED, NATIONAL_LIMIT_EXTENDED ->
          item.kind().label() + (wasMet(item) ? ", then met" : "");
      case RETURN_NOT_SENT -> "Return not sent";
      case OVERRIDE_AT_DECISION, OVERRIDE_ELSEWHERE -> "A rule was set aside";
      case INQUORATE -> "Decided at an inquorate meeting";
      case AGAINST_CRITERIA -> "Decided against the policy’s criteria";
      case WITHOUT_PARTNER -> "Decided without " + item.subject();
      case WORK_NOT_DONE -> "Decided with work not done";
      case MEMBER_DISSENT -> "A member disagreed";
      case PANEL_DISAGREED -> "The national Panel disagreed";
      case SCRUTINEER_CHALLENGE -> "The scrutineer raised a challenge";
      case AUDIT_VERDICT -> "An auditor disagreed";
    };
  }

  private static boolean wasMet(ExceptionItem item) {
    return item.timing()
        .filter(timing -> timing.done().isPresent() && timing.lateBy().isEmpty())
        .isPresent();
  }

  private static String note(ExceptionItem item) {
    if (item.detail() == Detail.WITHOUT_PARTNER) {
      return "The partnership’s policy sets no quorum";
    }
    // A task's name is an imperative, which would read as an instruction by itself.
    String subject =
        item.detail() == Detail.WORK_NOT_DONE
            ? "Outstanding at the decision: " + item.subject()
            : item.subject();
    return item.settlement()
        .map(ExceptionItem.Settlement::answer)
        .filter(answer -> !answer.isEmpty())
        .map("Answer: "::concat)
        .orElse(subject);
  }

  private static String when(ExceptionItem item) {
    ExceptionItem.Timing timing = item.timing().orElse(null);
    if (timing == null) {
      return Sentence.day(item.arose());
    }
    return timing
        .lateBy()
        .filter(any -> item.kind() != Kind.LIMIT_EXTENDED)
        .map(late -> Sentence.capitalise(late) + " late")
        .or(() -> timing.done().map(day -> "Done " + Sentence.day(day)))
        .orElse(item.isOwed() ? "Not yet done" : "Not done");
  }

  private static String dates(ExceptionItem item) {
    ExceptionItem.Timing timing = item.timing().orElse(null);
    if (timing == null) {
      return item.settlement()
          .map(
              settled ->
                  settled.answer().isEmpty() && settled.day().equals(item.arose())
                      ? ""
                      : "Answered " + Sentence.day(settled.day()))
          .orElse("Awaiting a response");
    }
    if (item.kind() == Kind.LIMIT_EXTENDED || (timing.isExtended() && wasMet(item))) {
      return "First due " + Sentence.day(timing.firstDue());
    }
    return "Due "
        + Sentence.day(timing.due())
        + timing
            .done()
            .filter(any -> timing.lateBy().isPresent())
            .map(day -> ", done " + Sentence.day(day))
            .orElse("");
  }
}
