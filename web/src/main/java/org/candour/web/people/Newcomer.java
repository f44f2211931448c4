package org.candour.web.people;

import java.util.ArrayList;
import java.util.List;
import org.candour.engine.people.WorkAddress;
import org.candour.web.form.FieldError;
import org.candour.web.form.Line;
import org.candour.web.form.Submitted;

/** The form fields that describe the person to invite. */
record Newcomer(Submitted said) {
  static final String NAME = "name";
  static final String ADDRESS = "address";
  static final String TELEPHONE = "telephone";

  String name() {
    return said.text(NAME);
  }

  /** Returns the email address, without any display name pasted from an email client. */
  String address() {
    return WorkAddress.meant(said.text(ADDRESS));
  }

  String telephone() {
    return said.text(TELEPHONE);
  }

  List<FieldError> wrong() {
    List<FieldError> wrong = new ArrayList<>();
    if (address().isEmpty()) {
      wrong.add(FieldError.input(ADDRESS, "Enter their work email address"));
    } else if (!WorkAddress.is(address())) {
      wrong.add(FieldError.input(ADDRESS, WorkAddress.WRONG.replaceFirst("\\.$", "")));
    }
    if (name().isEmpty()) {
      wrong.add(FieldError.input(NAME, "Enter their name"));
    }
    return wrong;
  }

  List<Line> lines() {
    List<Line> lines = new ArrayList<>();
    lines.add(new Line("Work email address", address()));
    if (!telephone().isEmpty()) {
      lines.add(new Line("Telephone", telephone()));
    }
    return lines;
  }
}
