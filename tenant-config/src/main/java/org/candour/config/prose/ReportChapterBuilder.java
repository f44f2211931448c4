package org.candour.config.prose;

import java.util.List;
import java.util.Optional;
import org.candour.domain.form.Field;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.Paper;
import org.candour.domain.pathway.ReportTemplate;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.rule.Rule;
import org.candour.domain.rule.RuleDescription;
import org.candour.domain.rule.Sentence;

/**
 * Builds the chapter on the report that a review sends, under the rule of the step that sends it.
 */
record ReportChapterBuilder(
    FrameworkDisplayNames displayNames, ReviewType type, ReportTemplate report) {

  PolicyChapter chapter() {
    ClauseCollector clauses = new ClauseCollector(displayNames, "reviews." + type.id() + ".report");
    Rule rule =
        report.sentAt().stream()
            .flatMap(id -> type.step(id).stream())
            .map(Step::rule)
            .findFirst()
            .orElse(type.rule());
    clauses
        .forKey("to")
        .addStatement(
            rule,
            "Recipient",
            "The report goes to the "
                + report.recipient()
                + report.address().map(" at "::concat).orElse("")
                + ".");
    report
        .referenceQuestion()
        .ifPresent(
            id ->
                clauses
                    .forKey("their reference")
                    .addStatement(
                        rule,
                        "Recipient",
                        "Their reference is the answer to " + question(id) + "."));
    clauses
        .forKey("decided at")
        .addStatement(
            rule,
            "Timing",
            "It can be signed off after " + Sentence.and(steps(report.decisions())) + ".");
    clauses
        .forKey("sent at")
        .addStatement(rule, "Timing", "It is sent at " + Sentence.or(steps(report.sentAt())) + ".");
    clauses
        .forKey("signed off by")
        .addStatement(
            rule,
            "Sign-off",
            "It is signed off by "
                + report
                    .signer()
                    .map(Owner::displayText)
                    .orElse("the chair of the meeting that decided")
                + ".");
    report
        .keyEventsIn()
        .flatMap(report::section)
        .ifPresent(
            section ->
                clauses
                    .forKey("key events in")
                    .addStatement(
                        rule, "Key events", "They are listed under “" + section.name() + "”."));
    if (!report.summary().isEmpty()) {
      List<String> questions = report.summary().stream().map(this::question).toList();
      clauses
          .forKey("summary")
          .addStatement(rule, "Summary", "Page 1 also answers " + Sentence.and(questions) + ".");
    }
    if (!report.labels().isEmpty()) {
      clauses
          .forKey("labels")
          .addStatement(
              rule,
              "Labels",
              "It prints these labels in place of questions:",
              report.labels().entrySet().stream()
                  .map(
                      label ->
                          RuleDescription.of(
                              "“" + label.getValue() + "” for " + question(label.getKey()) + "."))
                  .toList());
    }
    clauses
        .forKey("sections")
        .addStatement(
            rule,
            "Headings",
            "It has these headings:",
            report.sections().stream().map(this::section).toList());
    return clauses.chapter("review-" + type.id() + "-outcome-report", report.name());
  }

  private List<String> steps(List<String> ids) {
    return ids.stream().map(id -> Paper.sourceName(id, type)).toList();
  }

  private RuleDescription section(ReportTemplate.Section section) {
    StringBuilder text = new StringBuilder(section.name());
    text.append(section.optional() ? " (optional)." : ".");
    if (section.needsText()) {
      text.append(" It counts as empty until it has text.");
    }
    if (!section.shows().isEmpty()) {
      List<String> listings =
          section.shows().stream().map(ReportTemplate.Listing::keyword).toList();
      text.append(" It lists the ").append(Sentence.and(listings)).append('.');
    }
    if (!section.answers().isEmpty()) {
      List<String> questions = section.answers().stream().map(this::question).toList();
      text.append(" It is drafted from ").append(Sentence.and(questions)).append('.');
    }
    if (!section.covers().isEmpty()) {
      List<String> questions = section.covers().stream().map(this::question).toList();
      text.append(" Once signed off, it answers ").append(Sentence.and(questions)).append('.');
    }
    section.hint().ifPresent(hint -> text.append(" Guidance: ").append(hint));
    return RuleDescription.of(text.toString());
  }

  private String question(String id) {
    Optional<Field> field =
        type.questions()
            .filter(asked -> asked.id().equals(id))
            .findFirst()
            .or(() -> displayNames.framework().field(id));
    return "“" + field.map(Field::label).orElse(id) + "”";
  }
}
