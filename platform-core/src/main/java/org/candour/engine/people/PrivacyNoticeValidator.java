package org.candour.engine.people;

import java.util.Optional;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.form.TextInput;
import org.candour.domain.journal.PrivacyDetail;
import org.candour.domain.journal.PrivacyEvent;
import org.candour.domain.rule.Reason;
import org.candour.engine.validation.ValidationResult;

/** Validates a privacy notice. An incomplete one is accepted, and says what it lacks. */
record PrivacyNoticeValidator(PeopleContext context, ValidationResult result) {
  void validate(PrivacyEvent.PrivacyNoticeSaved notice) {
    if (!context.isBusinessUnit()) {
      result.addViolation(
          Reason.authority("Only the business unit can change the privacy notice."));
      return;
    }
    for (PrivacyDetail detail : PrivacyDetail.values()) {
      Value answer = notice.answers().get(detail.key());
      if (answer != null) {
        result.addViolation(check(detail, answer.open()));
      }
    }
  }

  private static Optional<Reason> check(PrivacyDetail detail, Value answer) {
    if (TextInput.length(answer.displayText()) > PrivacyDetail.MAX_LENGTH) {
      return Optional.of(
          Reason.input(
              detail.key(), "“" + detail.label() + "” must be 2,000 characters or fewer."));
    }
    FieldKind kind =
        detail == PrivacyDetail.FULL_NOTICE ? FieldKind.WEB_ADDRESS : FieldKind.NARRATIVE;
    return Field.ofPersonal(detail.key(), detail.label(), kind).validate(answer);
  }
}
