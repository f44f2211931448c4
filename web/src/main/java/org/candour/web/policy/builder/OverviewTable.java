package org.candour.web.policy.builder;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.domain.rule.Sentence;
import org.candour.web.common.Urls;
import org.candour.web.policy.parts.OpenDraft;

/** The tables that list one kind of setting across a draft, or across one review type. */
enum OverviewTable {
  FORMS,
  DEADLINES,
  PANELS,
  ESCALATION,
  SOURCES;

  static Optional<OverviewTable> withCode(String code) {
    return Stream.of(values()).filter(table -> table.code().equals(code)).findFirst();
  }

  private String code() {
    return name().toLowerCase(Locale.ROOT);
  }

  String label() {
    return Sentence.capitalise(code());
  }

  List<String> headings() {
    return switch (this) {
      case FORMS -> List.of("Form", "Who completes it", "Questions", "Required");
      case DEADLINES -> List.of("Step", "Who", "Deadline", "Who can extend it");
      case PANELS ->
          List.of("Panel or group", "Members", "Chair", "Quorum", "How it decides", "Meets");
      case ESCALATION -> List.of("Escalation route", "Stages", "Used for");
      case SOURCES -> List.of("Rule", "What it says", "Source");
    };
  }

  /** Returns the URL of the table for the review type at a path, or for all if it is empty. */
  String url(OpenDraft draft, String review) {
    return draft.overviewUrl(code()) + (review.isEmpty() ? "" : "?at=" + Urls.encode(review));
  }
}
