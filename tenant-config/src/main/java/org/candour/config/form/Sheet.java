package org.candour.config.form;

import java.util.List;
import java.util.Map;
import org.candour.config.edit.Edit;

/** A form for editing one part of a policy. */
public sealed interface Sheet permits PartForm, CasesForm, WordForm {
  /** Returns the initial field values. */
  Map<String, List<String>> shown();

  /** Converts informal input, such as "six", to the policy's notation. */
  default Sent understood(Sent sent) {
    return sent;
  }

  /** Validates a submission and returns the field errors. */
  List<Wrong> wrong(Sent sent);

  /** Returns the edits that apply a submission; empty if nothing changed. */
  List<Edit> edits(Sent sent);

  /** Returns the form for an edit target. */
  static Sheet of(Manuscript text, Spot spot, boolean adding) {
    return switch (spot.look()) {
      case CASES -> CasesForm.of(text, spot.at());
      case FORM ->
          adding
              ? PartForm.adding(text, spot.at(), spot.part())
              : PartForm.of(text, spot.at(), spot.part());
      default -> new WordForm(text, spot.at(), adding);
    };
  }
}
