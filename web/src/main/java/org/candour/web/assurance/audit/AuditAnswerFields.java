package org.candour.web.assurance.audit;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.candour.application.common.command.AuditCommand;
import org.candour.domain.pathway.AuditQuestion;
import org.candour.engine.audit.Audit;
import org.candour.engine.audit.AuditAnswer;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.form.FormPage;
import org.candour.web.common.form.FormView;

/** The fields in which an audit's questions are answered or moderated. */
final class AuditAnswerFields {
  private static final String ANSWER = "answer-";
  private static final String NONE = "none-";
  private static final String EVIDENCE = "evidence-";
  private static final String IMPROVEMENT = "improvement-";

  private AuditAnswerFields() {}

  /** Starts a flow that shows each refusal at the question that it concerns. */
  static FormFlow flow(Audit audit, Function<FormView, FormPage> page) {
    FormFlow flow = FormFlow.of(page);
    audit.questions().forEach(question -> flow.refusalAt(question.id(), ANSWER + question.id()));
    return flow;
  }

  /**
   * “No information available” is a grade of a graded question, and a checkbox beside any other.
   */
  static FormData prefill(Audit audit, Function<AuditQuestion, AuditAnswer> answers) {
    FormData data = FormData.empty();
    for (AuditQuestion question : audit.questions()) {
      String id = question.id();
      AuditAnswer answer = answers.apply(question);
      if (question.kind() != AuditQuestion.Kind.GRADED && answer.hasNoInformation()) {
        data = data.with(NONE + id, "yes");
      } else {
        data =
            data.with(ANSWER + id, answer.answer())
                .with(EVIDENCE + id, answer.evidence())
                .with(IMPROVEMENT + id, answer.improvement());
      }
    }
    return data;
  }

  static List<AuditCommand.Given> read(Audit audit, FormData data) {
    return audit.questions().stream().map(question -> read(question.id(), data)).toList();
  }

  private static AuditCommand.Given read(String id, FormData data) {
    return new AuditCommand.Given(
        id,
        data.is(NONE + id, "yes")
            ? Optional.of(AuditAnswer.NO_INFORMATION)
            : ifSent(ANSWER + id, data),
        ifSent(EVIDENCE + id, data),
        ifSent(IMPROVEMENT + id, data));
  }

  /** A blank field clears its answer, and one that was not submitted changes nothing. */
  private static Optional<String> ifSent(String name, FormData data) {
    return data.fields().containsKey(name) ? Optional.of(data.text(name)) : Optional.empty();
  }

  /**
   * Queries an answer that comes with “no information available”, because one of them would be
   * lost.
   */
  static List<FieldError> contradictions(Audit audit, FormData data) {
    List<FieldError> errors = new ArrayList<>();
    for (int number = 1; number <= audit.questions().size(); number++) {
      String id = audit.questions().get(number - 1).id();
      if (data.is(NONE + id, "yes") && !data.text(ANSWER + id).isEmpty()) {
        errors.add(
            FieldError.input(
                ANSWER + id,
                "Question "
                    + number
                    + " is answered, and “"
                    + AuditAnswer.NO_INFORMATION
                    + "” is also selected. Remove one of them"));
      }
    }
    return errors;
  }
}
