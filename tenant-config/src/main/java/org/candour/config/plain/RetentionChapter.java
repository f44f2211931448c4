package org.candour.config.plain;

import java.util.ArrayList;
import java.util.List;
import org.candour.pathway.Retention;
import org.candour.pathway.Retention.KeptFor;
import org.candour.rule.Sentence;

/** Builds the chapter on retention periods, and reports which kinds of record have none. */
record RetentionChapter(Naming naming) {
  static final String AT = "retention";
  static final String TITLE = "How long records are kept";

  private static final String THEN =
      ". Only after that can the business unit erase what is personal in it.";

  private Retention retention() {
    return naming.framework().retention();
  }

  Chapter chapter() {
    Clauses clauses = new Clauses(naming, AT);
    List<KeptFor> cases = retention().cases();
    cases.forEach(one -> say(clauses.in("cases"), one, "Cases", which(one), "it ended"));
    retention()
        .withoutReview()
        .ifPresent(
            one ->
                say(
                    clauses.in("cases without a review"),
                    one,
                    "Cases without a review",
                    "A case that was opened by mistake, or in which no review began,",
                    "it ended"));
    retention()
        .meetings()
        .ifPresent(
            one ->
                say(clauses.in("meetings"), one, "Meetings", "The record of a meeting", "its day"));
    retention()
        .people()
        .ifPresent(
            one ->
                say(
                    clauses.in("people"),
                    one,
                    "People",
                    "What is known of somebody who has left",
                    "their last day"));
    return new Chapter(AT, TITLE, clauses.at(), clauses.all(), List.of());
  }

  private static void say(Clauses clauses, KeptFor one, String topic, String what, String from) {
    clauses.say(one.rule(), topic, what + " is kept for " + one.words() + " after " + from + THEN);
  }

  private String which(KeptFor one) {
    if (!one.reviews().isEmpty()) {
      return "A case with " + Sentence.or(one.reviews().stream().map(this::review).toList());
    }
    return retention().cases().stream().allMatch(other -> other.reviews().isEmpty())
        ? "A case with a review"
        : "A case with any other review";
  }

  private String review(String id) {
    return Naming.quoted(naming.review(id));
  }

  /**
   * Summarises the periods that are not set. They have no rule, so this appears in the glossary
   * instead of the chapter.
   */
  String notSet() {
    if (retention().equals(Retention.notSet())) {
      return "Not set by this framework";
    }
    List<String> silent = new ArrayList<>();
    naming.framework().reviews().keySet().stream()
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
        : "Not set by this framework for " + Sentence.and(silent);
  }
}
