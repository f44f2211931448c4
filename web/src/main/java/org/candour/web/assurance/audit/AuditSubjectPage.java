package org.candour.web.assurance.audit;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.candour.application.assurance.audit.AuditView;
import org.candour.application.common.command.AuditCommand;
import org.candour.domain.form.Field;
import org.candour.engine.audit.AuditFields;
import org.candour.engine.audit.AuditSubject;
import org.candour.web.common.form.Control;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormView;
import org.candour.web.common.form.Question;

/** The form that adds a subject to an audit, or changes or removes one. */
public record AuditSubjectPage(
    AuditUrls urls, String action, String caption, boolean adding, List<Question> questions) {
  static final List<Field> FIELDS =
      AuditFields.ALL.stream()
          .filter(
              field ->
                  Set.of(AuditFields.NAME, AuditFields.BORN, AuditFields.NUMBER)
                      .contains(field.id()))
          .toList();

  private static final Control<String> NAME = Control.text(AuditFields.NAME);
  private static final Control<LocalDate> BORN =
      Control.date(AuditFields.BORN, "The date of birth");
  private static final Control<String> NUMBER = Control.text(AuditFields.NUMBER);
  static final List<Control<?>> CONTROLS = List.of(NAME, BORN, NUMBER);

  static FormData prefill(AuditSubject subject) {
    FormData data =
        FormData.empty().with(NAME.name(), subject.name()).with(NUMBER.name(), subject.number());
    return subject.born().map(day -> data.with(BORN.name(), day)).orElse(data);
  }

  static AuditCommand command(String subject, FormData data) {
    if (data.is("do", "remove")) {
      return new AuditCommand.RemoveAuditSubject(subject);
    }
    return new AuditCommand.RecordAuditSubject(
        Optional.of(subject).filter(id -> !id.equals(AuditUrls.NEW)),
        NAME.find(data).orElse(""),
        BORN.find(data),
        NUMBER.find(data).orElse(""));
  }

  static AuditSubjectPage of(AuditView view, String subject, FormView form) {
    return new AuditSubjectPage(
        AuditUrls.of(view),
        AuditUrls.of(view).subject(subject),
        view.caseView().title(),
        subject.equals(AuditUrls.NEW),
        FIELDS.stream()
            .map(
                field -> {
                  Question question = Question.of(field.id(), field, form);
                  return field.id().equals(AuditFields.NAME) ? question.asRequired() : question;
                })
            .toList());
  }
}
