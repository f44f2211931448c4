package org.candour.config.prose;

import java.util.ArrayList;
import java.util.List;
import org.candour.domain.pathway.RetentionRules;
import org.candour.domain.pathway.RetentionRules.RetentionPeriod;
import org.candour.domain.rule.Sentence;

/** Builds the chapter on retention periods, and reports which kinds of record have none. */
record RetentionChapterBuilder(FrameworkDisplayNames displayNames) {
  static final String AT = "retention";
  static final String TITLE = "How long records are kept";

  private static final String THEN = ". After that, the business unit can erase its personal data.";

  private RetentionRules retention() {
    return displayNames.framework().retention();
  }

  PolicyChapter chapter() {
    ClauseCollector clauses = new ClauseCollector(displayNames, AT);
    List<RetentionPeriod> cases = retention().cases();
    cases.forEach(
        retentionPeriod ->
            addPeriod(
                clauses.forKey("cases"),
                retentionPeriod,
                "Cases",
                describeCases(retentionPeriod),
                "it ended"));
    retention()
        .withoutReview()
        .ifPresent(
            retentionPeriod ->
                addPeriod(
                    clauses.forKey("cases without a review"),
                    retentionPeriod,
                    "Cases without a review",
                    "A case that was opened by mistake, or in which no review started,",
                    "it ended"));
    retention()
        .meetings()
        .ifPresent(
            retentionPeriod ->
                addPeriod(
                    clauses.forKey("meetings"),
                    retentionPeriod,
                    "Meetings",
                    "The record of a meeting",
                    "the meeting"));
    retention()
        .people()
        .ifPresent(
            retentionPeriod ->
                addPeriod(
                    clauses.forKey("people"),
                    retentionPeriod,
                    "People",
                    "Information about a person who has left",
                    "their last day"));
    return new PolicyChapter(AT, TITLE, clauses.at(), clauses.all(), List.of());
  }

  private static void addPeriod(
      ClauseCollector clauses,
      RetentionPeriod retentionPeriod,
      String topic,
      String subject,
      String from) {
    clauses.addStatement(
        retentionPeriod.rule(),
        topic,
        subject + " is kept for " + retentionPeriod.displayText() + " after " + from + THEN);
  }

  private String describeCases(RetentionPeriod retentionPeriod) {
    if (!retentionPeriod.reviews().isEmpty()) {
      return "A case with "
          + Sentence.or(retentionPeriod.reviews().stream().map(this::review).toList());
    }
    return retention().cases().stream().allMatch(other -> other.reviews().isEmpty())
        ? "A case with a review"
        : "A case with any other review";
  }

  private String review(String id) {
    return FrameworkDisplayNames.quoted(displayNames.review(id));
  }

  /**
   * Summarises the periods that are not set. They have no rule, so this appears in the glossary
   * instead of the chapter.
   */
  String notSet() {
    if (retention().equals(RetentionRules.notSet())) {
      return "Not set in the policy";
    }
    List<String> silent = new ArrayList<>();
    displayNames.framework().reviews().keySet().stream()
        .filter(type -> retention().ofCase(List.of(type)).isEmpty())
        .forEach(type -> silent.add("cases with " + review(type)));
    if (retention().withoutReview().isEmpty()) {
      silent.add("cases without a review");
    }
    if (retention().meetings().isEmpty()) {
      silent.add("meetings");
    }
    if (retention().people().isEmpty()) {
      silent.add("people");
    }
    return silent.isEmpty()
        ? "Set for all cases, for meetings and for people"
        : "Not set in the policy for " + Sentence.and(silent);
  }
}
