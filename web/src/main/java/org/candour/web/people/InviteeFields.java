package org.candour.web.people;

import java.util.ArrayList;
import java.util.List;
import org.candour.engine.people.WorkEmailAddress;
import org.candour.web.common.form.AnswerLine;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;

/** The form fields that describe the person to invite. */
record InviteeFields(FormData formData) {
  static final String NAME = "name";
  static final String ADDRESS = "address";
  static final String TELEPHONE = "telephone";

  String name() {
    return formData.text(NAME);
  }

  /** Returns the email address, without any display name pasted from an email client. */
  String address() {
    return WorkEmailAddress.extract(formData.text(ADDRESS));
  }

  String telephone() {
    return formData.text(TELEPHONE);
  }

  List<FieldError> validate() {
    List<FieldError> errors = new ArrayList<>();
    if (address().isEmpty()) {
      errors.add(FieldError.input(ADDRESS, "Enter their work email address"));
    } else if (!WorkEmailAddress.isValid(address())) {
      errors.add(FieldError.input(ADDRESS, WorkEmailAddress.WRONG.replaceFirst("\\.$", "")));
    }
    if (name().isEmpty()) {
      errors.add(FieldError.input(NAME, "Enter their name"));
    }
    return errors;
  }

  List<AnswerLine> lines() {
    List<AnswerLine> lines = new ArrayList<>();
    lines.add(new AnswerLine("Work email address", address()));
    if (!telephone().isEmpty()) {
      lines.add(new AnswerLine("Telephone", telephone()));
    }
    return lines;
  }
}
