package org.candour.web.assurance.audit;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.candour.application.assurance.audit.AuditView;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.time.OnDate;
import org.candour.engine.audit.AuditFields;
import org.candour.engine.audit.AuditSubject;
import org.candour.web.common.form.ErrorSummary;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormPrefill;
import org.candour.web.common.form.Question;

/** The form that adds a subject to an audit, or changes or removes one. */
public record AuditSubjectPage(
    AuditUrls urls,
    String action,
    String caption,
    boolean adding,
    List<Question> questions,
    String key,
    ErrorSummary errors) {
  static final List<Field> FIELDS =
      AuditFields.ALL.stream()
          .filter(
              field ->
                  Set.of(AuditFields.NAME, AuditFields.BORN, AuditFields.NUMBER)
                      .contains(field.id()))
          .toList();

  static FormData prefill(AuditSubject subject) {
    Map<String, Value> values = new HashMap<>();
    AuditFields.put(values, AuditFields.NAME, subject.name());
    AuditFields.put(values, AuditFields.NUMBER, subject.number());
    subject
        .born()
        .ifPresent(day -> values.put(AuditFields.BORN, new Value.Moment(new OnDate(day))));
    return FormPrefill.with("", FIELDS, values);
  }

  static AuditSubjectPage of(
      AuditView view, String subject, FormData form, List<FieldError> errors) {
    return new AuditSubjectPage(
        AuditUrls.of(view),
        AuditUrls.of(view).subject(subject),
        view.caseView().title(),
        subject.equals(AuditUrls.NEW),
        FIELDS.stream()
            .map(
                field -> {
                  Question question =
                      Question.of(field.id(), field, Optional.empty(), false, form, errors);
                  return field.id().equals(AuditFields.NAME) ? question.asRequired() : question;
                })
            .toList(),
        UUID.randomUUID().toString(),
        ErrorSummary.of(errors));
  }
}
