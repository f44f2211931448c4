package org.candour.application.reviews.reports;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.common.sections.ReportText;
import org.candour.domain.criteria.Meaning;
import org.candour.domain.form.FieldKind;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.pathway.ReportTemplate;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.rule.Sentence;
import org.candour.engine.reports.ReviewAnswer;

/** Drafts the text of a report's sections from the narrative answers in the record. */
record SectionTextDrafter(ReviewRecord record, ReportTemplate template, ReportLayout layout) {

  String text(ReportTemplate.Section section) {
    List<ReviewAnswer> answers =
        record.answers().in(section, template).stream().filter(ReviewAnswer::isNarrative).toList();
    if (answers.size() == 1 && !answers.get(0).fromAgency() && section.shows().isEmpty()) {
      return answers.get(0).text();
    }
    return layout == ReportLayout.QUESTIONS ? underQuestions(answers) : bySubject(section, answers);
  }

  private static String underQuestions(List<ReviewAnswer> answers) {
    return answers.stream()
        .map(answer -> ReportText.subheading(label(answer, answers)) + "\n" + answer.text())
        .collect(Collectors.joining("\n\n"));
  }

  /** Returns an answer's question, after its source if others could have answered it. */
  static String label(ReviewAnswer answer, List<ReviewAnswer> all) {
    boolean repeated =
        all.stream().filter(other -> other.field().id().equals(answer.field().id())).count() > 1;
    return (answer.fromAgency() || repeated ? answer.source() + ": " : "") + answer.field().label();
  }

  /** Gives each subject one subheading. Text that needs none comes first. */
  private String bySubject(ReportTemplate.Section section, List<ReviewAnswer> named) {
    List<ReviewAnswer> answers = new ArrayList<>(named);
    if (section.shows().contains(ReportTemplate.Listing.AGENCIES)) {
      String listed = RecordedAnswers.absent(Contributions.inReport(record, template));
      answers.removeIf(
          answer ->
              Stream.of(listed, Contributions.asFormerly(listed))
                  .map(Sentence::withFullStop)
                  .anyMatch(Sentence.withFullStop(answer.text())::equalsIgnoreCase));
      involvement().stream()
          .filter(answer -> !template.draftsFrom(answer.field().id()))
          .forEach(answers::add);
    }
    Map<String, List<String>> subjects = new LinkedHashMap<>();
    subjects.put("", new ArrayList<>());
    for (ReviewAnswer answer : answers) {
      add(
          answer.fromAgency() ? answer.source() + ": " + answer.text() : answer.text(),
          subjects.computeIfAbsent(
              subheading(answer, section, answers), subject -> new ArrayList<>()));
    }
    return subjects.entrySet().stream()
        .filter(subject -> !subject.getValue().isEmpty())
        .map(subject -> (subject.getKey() + "\n" + String.join("\n\n", subject.getValue())).strip())
        .collect(Collectors.joining("\n\n"));
  }

  /** A meeting often records the referral's account again, or adds to it. */
  private static void add(String paragraph, List<String> paragraphs) {
    if (paragraphs.stream().noneMatch(earlier -> earlier.startsWith(paragraph))) {
      paragraphs.removeIf(paragraph::startsWith);
      paragraphs.add(paragraph);
    }
  }

  private String subheading(
      ReviewAnswer answer, ReportTemplate.Section section, List<ReviewAnswer> all) {
    String question = answer.field().label();
    if (answer.field().meaning() == Meaning.REASONS
        && section.shows().contains(ReportTemplate.Listing.DECISION)) {
      return "Reasons:";
    }
    if (!answer.fromAgency()) {
      return question.replaceFirst("\\?$", "").equalsIgnoreCase(section.name())
          ? ""
          : ReportText.subheading(question);
    }
    if (involvement().contains(answer)) {
      return "Each agency’s involvement:";
    }
    boolean onlyQuestion =
        all.stream()
            .filter(ReviewAnswer::fromAgency)
            .allMatch(other -> other.field().equals(answer.field()));
    return onlyQuestion && !Recommendations.isHeading(question)
        ? "What agencies reported:"
        : ReportText.subheading(question);
  }

  /** Returns each return's account of its involvement, or else its first narrative. */
  private List<ReviewAnswer> involvement() {
    ReviewType type = record.review().type();
    return type.steps().stream()
        .filter(step -> type.asksForReturn(step) && template.drawsOn(type, step.id()))
        .flatMap(step -> step.questions().stream())
        .map(PathwayQuestion::field)
        .filter(field -> field.kind() == FieldKind.NARRATIVE)
        .min(Comparator.comparing(field -> field.meaning() != Meaning.INVOLVEMENT))
        .stream()
        .flatMap(field -> record.answers().to(field.id(), template))
        .filter(ReviewAnswer::fromAgency)
        .toList();
  }
}
