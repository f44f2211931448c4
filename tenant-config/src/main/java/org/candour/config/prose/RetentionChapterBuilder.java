package org.candour.config.prose;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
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
    for (RetentionPeriod period : retention().cases()) {
      addPeriod(clauses, Optional.of(period), "Cases", describeCases(period), "it ended");
    }
    addPeriod(
        clauses,
        retention().withoutReview(),
        "Cases without a review",
        "A case that was opened by mistake, or in which no review started,",
        "it ended");
    addPeriod(
        clauses, retention().meetings(), "Meetings", "The record of a meeting", "the meeting");
    addPeriod(
        clauses,
        retention().people(),
        "People",
        "Information about a person who has left",
        "their last day");
    return clauses.chapter(AT, TITLE);
  }

  private static void addPeriod(
      ClauseCollector clauses,
      Optional<RetentionPeriod> period,
      String topic,
      String subject,
      String from) {
    if (period.isPresent()) {
      String text =
          subject + " is kept for " + period.get().displayText() + " after " + from + THEN;
      clauses.forKey(topic.toLowerCase(Locale.ROOT)).addStatement(period.get().rule(), topic, text);
    }
  }

  private String describeCases(RetentionPeriod period) {
    if (!period.reviews().isEmpty()) {
      return "A case with " + Sentence.or(period.reviews().stream().map(this::review).toList());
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
    List<String> withoutPeriod = new ArrayList<>();
    displayNames.framework().reviews().keySet().stream()
        .filter(type -> retention().ofCase(List.of(type)).isEmpty())
        .forEach(type -> withoutPeriod.add("cases with " + review(type)));
    if (retention().withoutReview().isEmpty()) {
      withoutPeriod.add("cases without a review");
    }
    if (retention().meetings().isEmpty()) {
      withoutPeriod.add("meetings");
    }
    if (retention().people().isEmpty()) {
      withoutPeriod.add("people");
    }
    return withoutPeriod.isEmpty()
        ? "Set for all cases, for meetings and for people"
        : "Not set in the policy for " + Sentence.and(withoutPeriod);
  }
}
