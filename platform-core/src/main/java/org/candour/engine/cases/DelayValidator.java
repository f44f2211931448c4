package org.candour.engine.cases;

import java.time.LocalDate;
import java.util.Comparator;
import java.util.Optional;
import org.candour.domain.journal.DelayEvent;
import org.candour.domain.rule.Reason;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.Delay;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.validation.NarrativeCheck;
import org.candour.engine.validation.ValidationResult;

/** Validates the start, review and end of a delay. A review has one delay at a time. */
record DelayValidator(CaseContext context, ValidationResult result) {
  void validate(DelayEvent event) {
    if (!context.isBusinessUnit()) {
      result.addViolation(
          Reason.authority("Only the business unit can record a delay.")
              .withRemedy("Tell the business unit what is holding up the review."));
      return;
    }
    context.review(event.review(), result).ifPresent(review -> validate(event, review));
  }

  private void validate(DelayEvent event, ReviewStatus review) {
    Optional<Delay> open = review.delay();
    boolean starts = event instanceof DelayEvent.DelayStarted;
    if (!review.canBeDelayed()) {
      result.addViolation(
          Reason.integrity("review", "Only a review that is under way can be delayed."));
    } else if (starts && open.isPresent()) {
      result.addViolation(
          Reason.integrity(
                  "review",
                  "This review has been delayed since "
                      + LondonTime.format(open.get().since())
                      + ".")
              .withRemedy("Change or end that delay instead."));
    } else if (!starts && open.isEmpty()) {
      result.addViolation(Reason.integrity("review", "This review is not delayed."));
    } else if (event instanceof DelayEvent.Details details) {
      open.ifPresent(delay -> checkSameKind(delay, details));
      checkDetails(details, review);
    } else if (event instanceof DelayEvent.DelayEnded end) {
      checkDate("ended", "end", end.ended(), open.orElseThrow().since(), "it began");
    }
  }

  /** A delay that began with a policy's own question has yet to be given a kind. */
  private void checkSameKind(Delay open, DelayEvent.Details details) {
    if (open.reviewBy().isPresent() && open.kind() != details.cause()) {
      result.addViolation(
          Reason.input("cause", "The cause of an open delay cannot be changed.")
              .withRemedy(
                  "End this delay and record a new one, or add the second cause to the reason."));
    }
  }

  private void checkDetails(DelayEvent.Details details, ReviewStatus review) {
    result.addViolation(
        NarrativeCheck.required(
            details.answers(), DelayEvent.REASON, "Enter the reason for the delay."));
    Optional<LocalDate> lastEnd =
        review.delays().stream()
            .flatMap(delay -> delay.ended().stream())
            .max(Comparator.naturalOrder());
    checkDate(
        "since",
        "start",
        details.since(),
        lastEnd.orElse(review.opened().day()),
        lastEnd.isPresent() ? "the last one ended" : "the referral");
    LocalDate day = context.happened().day();
    if (!details.reviewBy().isAfter(day) || details.reviewBy().isAfter(day.plusYears(1))) {
      result.addViolation(
          Reason.input(
              "reviewBy",
              "The date to review the delay must be in the 12 months after "
                  + LondonTime.format(day)
                  + "."));
    }
  }

  private void checkDate(
      String field, String verb, LocalDate given, LocalDate earliest, String event) {
    LocalDate latest = context.happened().day();
    if (given.isBefore(earliest)) {
      result.addViolation(
          Reason.input(
              field,
              "The delay cannot "
                  + verb
                  + " before "
                  + event
                  + " on "
                  + LondonTime.format(earliest)
                  + "."));
    } else if (given.isAfter(latest)) {
      result.addViolation(
          Reason.input(
              field,
              "The delay must " + verb + " on or before " + LondonTime.format(latest) + "."));
    }
  }
}
