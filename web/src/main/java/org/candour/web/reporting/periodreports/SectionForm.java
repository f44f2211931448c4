package org.candour.web.reporting.periodreports;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.candour.application.common.command.PeriodReportCommand;
import org.candour.domain.rule.Reason;
import org.candour.web.common.form.DateInput;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;

/** Parses the two forms of a section's page: its text, and the request to an author. */
record SectionForm(String section, FormData form) {

  static final String TEXT = "text";
  static final String AUTHOR = "author";
  static final String DUE = "due";

  boolean isRequest() {
    return form.is("do", "request");
  }

  long revision() {
    return form.text("revision").matches("[0-9]{1,9}") ? Long.parseLong(form.text("revision")) : 0;
  }

  List<FieldError> errors() {
    List<FieldError> errors = new ArrayList<>();
    if (isRequest()) {
      if (form.person(AUTHOR).isEmpty()) {
        errors.add(FieldError.input(AUTHOR, "Select who will write this section"));
      }
      DateInput due = DateInput.read(DUE, form);
      if (due.when().isEmpty()) {
        errors.add(
            FieldError.input(
                DUE, due.errors().map("The due date "::concat).orElse("Enter the due date")));
      }
    }
    return errors;
  }

  PeriodReportCommand command() {
    return isRequest()
        ? new PeriodReportCommand.RequestSection(
            section,
            form.person(AUTHOR).orElseThrow(),
            DateInput.read(DUE, form).when().orElseThrow().day())
        : new PeriodReportCommand.WriteSection(section, form.text(TEXT), revision());
  }

  FieldError error(Reason reason) {
    return FieldError.of(
        reason,
        isRequest() ? reason.field().filter(Set.of(AUTHOR, DUE)::contains).orElse("") : TEXT);
  }
}
