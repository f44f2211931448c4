package org.candour.web.records.subjectaccess;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.web.common.form.ErrorSummary;
import org.candour.web.common.form.FieldError;

/**
 * The form that says whom to search for.
 *
 * @param born the day, month and year as typed
 */
public record SearchPage(
    String action, String names, Map<String, String> born, ErrorSummary errors) {
  static SearchPage of(String action, SubjectAccessForm form, List<FieldError> errors) {
    return new SearchPage(
        action,
        form.fields().text(SubjectAccessForm.NAMES),
        Stream.of("day", "month", "year")
            .collect(
                Collectors.toMap(
                    part -> part, part -> form.fields().text(SubjectAccessForm.BORN + "-" + part))),
        ErrorSummary.of(errors));
  }
}
