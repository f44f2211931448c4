package org.candour.domain.pathway;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.candour.domain.form.FieldKind;
import org.candour.domain.form.PathwayQuestion;

/** The headings of the report that is drafted from an audit, and the document that it becomes. */
public record AuditReportTemplate(ReviewDocument document) {
  public static final String SUMMARY = "summary";
  public static final String METHOD = "method";
  public static final String RESULTS = "results";
  public static final String FINDINGS = "analysis";
  public static final String GOOD_PRACTICE = "strengths";
  public static final String PLAN = "plan";

  /**
   * One heading.
   *
   * @param question the question of the sending step that its text answers
   */
  public record Section(String id, String name, String hint, Optional<PathwayQuestion> question) {
    private Section(String id, String name) {
      this(id, name, "", Optional.empty());
    }

    private static Section answering(PathwayQuestion question) {
      return new Section(
          "answer-" + question.field().id(), question.field().label(), "", Optional.of(question));
    }
  }

  /** Empty unless the type is an audit whose report is drafted. */
  public static Optional<AuditReportTemplate> of(ReviewType type) {
    return type.audit()
        .flatMap(AuditRules::report)
        .flatMap(id -> ReviewDocument.find(type, id))
        .map(AuditReportTemplate::new);
  }

  public String name() {
    return document.question().field().label();
  }

  /** The step that sending the report completes. */
  public Step step() {
    return document.step();
  }

  public List<Section> sections() {
    List<Section> sections = new ArrayList<>();
    sections.add(
        new Section(
            SUMMARY,
            "The audit in brief",
            "Say what a reader most needs to know. The findings are listed later, so you need not repeat them.",
            Optional.empty()));
    sections.add(
        new Section(
            METHOD,
            "Scope and method",
            "This starts from the scope that was given when the audit was opened.",
            Optional.empty()));
    sections.add(new Section(RESULTS, "Results"));
    sections.add(new Section(FINDINGS, "Findings"));
    sections.add(new Section(GOOD_PRACTICE, "Good practice"));
    step().questions().stream()
        .filter(AuditReportTemplate::isWritten)
        .map(Section::answering)
        .forEach(sections::add);
    sections.add(new Section(PLAN, "Recommendations and actions"));
    return sections;
  }

  public Optional<Section> section(String id) {
    return sections().stream().filter(section -> section.id().equals(id)).findFirst();
  }

  /** Whether the report gives the step everything that it requires. */
  public boolean completesStep() {
    return step() instanceof Step.Obligation duty
        && !(duty.owner() instanceof Owner.ByAgency)
        && duty.answers().isEmpty()
        && duty.questions().stream()
            .filter(question -> question.isAsked() && question.rule().isPresent())
            .allMatch(question -> question.isDocument() || isWritten(question));
  }

  private static boolean isWritten(PathwayQuestion question) {
    return question.isAsked() && question.field().kind() == FieldKind.NARRATIVE;
  }
}
