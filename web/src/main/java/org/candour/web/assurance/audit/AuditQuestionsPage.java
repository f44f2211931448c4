package org.candour.web.assurance.audit;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.candour.application.assurance.audit.AuditView;
import org.candour.application.common.command.AuditCommand;
import org.candour.domain.pathway.AuditQuestion;
import org.candour.web.common.form.ErrorSummary;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.Question;

/**
 * The form on which the lead writes, reorders or copies an audit's questions.
 *
 * @param earlier the audits that can be copied from, as their titles and references
 */
public record AuditQuestionsPage(
    AuditUrls urls,
    String caption,
    List<Line> lines,
    List<AuditQuestion.Kind> kinds,
    String grades,
    List<Question.Pick> earlier,
    String key,
    ErrorSummary errors) {
  private static final String TEXT = "text-";
  private static final String KIND = "kind-";
  private static final String POSITION = "position-";
  private static final String NEW = "new.";
  private static final String GRADES = "grades";
  private static final int SPARE = 3;

  /** One question's fields. A fixed one is required by the policy, and can only be moved. */
  public record Line(
      String id, int number, String text, String kind, String position, boolean fixed) {}

  static AuditQuestionsPage of(
      AuditView view, List<Question.Pick> earlier, FormData form, List<FieldError> errors) {
    boolean submitted = form.fields().containsKey(GRADES);
    List<Line> lines = new ArrayList<>();
    for (String id : ids(view)) {
      Optional<AuditQuestion> stored =
          view.audit().questions().stream()
              .filter(question -> question.id().equals(id))
              .findFirst();
      boolean fixed =
          view.audit().rules().compulsory().stream()
              .anyMatch(standard -> stored.equals(Optional.of(standard.question())));
      int number = lines.size() + 1;
      lines.add(
          submitted
              ? new Line(
                  id,
                  number,
                  form.text(TEXT + id),
                  form.text(KIND + id),
                  form.text(POSITION + id),
                  fixed)
              : new Line(
                  id,
                  number,
                  stored.map(AuditQuestion::text).orElse(""),
                  stored.map(AuditQuestion::kind).orElse(AuditQuestion.Kind.OPEN).name(),
                  stored.isPresent() ? Integer.toString(number) : "",
                  fixed));
    }
    return new AuditQuestionsPage(
        AuditUrls.of(view),
        view.caseView().title(),
        lines,
        List.of(AuditQuestion.Kind.values()),
        submitted ? form.text(GRADES) : String.join("\n", view.audit().grades()),
        earlier,
        UUID.randomUUID().toString(),
        ErrorSummary.of(errors));
  }

  private static List<String> ids(AuditView view) {
    return Stream.concat(
            view.audit().questions().stream().map(AuditQuestion::id),
            IntStream.rangeClosed(1, SPARE).mapToObj(number -> NEW + number))
        .toList();
  }

  static List<FieldError> validate(AuditView view, FormData form) {
    List<FieldError> errors = new ArrayList<>();
    for (String id : ids(view)) {
      if (!form.text(POSITION + id).matches("[0-9]{0,3}")) {
        errors.add(FieldError.input(POSITION + id, "Enter each position as a whole number"));
      }
      if (!form.text(TEXT + id).isEmpty() && kind(form, id).isEmpty()) {
        errors.add(FieldError.input(KIND + id, "Select the type of each question"));
      }
    }
    return errors;
  }

  private static Optional<AuditQuestion.Kind> kind(FormData form, String id) {
    return Stream.of(AuditQuestion.Kind.values())
        .filter(kind -> form.is(KIND + id, kind.name()))
        .findFirst();
  }

  /**
   * A question without wording is removed. One that is given another's position goes to that place.
   */
  static AuditCommand command(AuditView view, FormData form) {
    List<String> ids = ids(view);
    Function<String, Integer> position =
        id ->
            form.text(POSITION + id).isEmpty()
                ? Integer.MAX_VALUE
                : Integer.parseInt(form.text(POSITION + id));
    return new AuditCommand.SetAuditQuestions(
        ids.stream()
            .filter(id -> !form.text(TEXT + id).isEmpty())
            .sorted(
                Comparator.comparing(position)
                    .thenComparing(id -> Integer.compare(position.apply(id), ids.indexOf(id) + 1)))
            .map(
                id ->
                    new AuditCommand.Asked(
                        Optional.of(id).filter(known -> !known.startsWith(NEW)),
                        form.text(TEXT + id),
                        kind(form, id).orElseThrow()))
            .toList(),
        form.text(GRADES).lines().toList());
  }
}
