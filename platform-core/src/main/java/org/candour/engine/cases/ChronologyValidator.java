package org.candour.engine.cases;

import java.util.Objects;
import java.util.stream.Stream;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.ChronologyDates;
import org.candour.domain.form.FieldKind;
import org.candour.domain.journal.CorrectionEvent;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.time.LondonTime;
import org.candour.engine.validation.ValidationResult;

/** Validates the dates and times of any chronology that is sent or corrected. */
final class ChronologyValidator {
  private ChronologyValidator() {}

  static void validate(JournalEvent event, CaseContext context, ValidationResult result) {
    if (event instanceof CorrectionEvent.Corrected corrected && corrected.redaction().isPresent()) {
      return;
    }
    event
        .answers()
        .forEach(
            (id, answer) -> {
              if (answer.open() instanceof Value.Rows) {
                context.framework().reviews().values().stream()
                    .flatMap(ReviewType::questions)
                    .filter(field -> field.id().equals(id) && field.kind() == FieldKind.CHRONOLOGY)
                    .findFirst()
                    .flatMap(
                        field ->
                            ChronologyDates.validate(
                                field,
                                answer,
                                recorded(id, context),
                                LondonTime.dayOf(context.proposal().now())))
                    .ifPresent(result::addViolation);
              }
            });
  }

  private static Stream<Value> recorded(String question, CaseContext context) {
    return context.caseFile().journal().stream()
        .map(entry -> entry.event().answers().get(question))
        .filter(Objects::nonNull);
  }
}
