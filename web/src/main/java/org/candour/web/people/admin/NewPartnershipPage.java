package org.candour.web.people.admin;

import java.util.List;
import org.candour.web.common.form.ErrorSummary;

/** View model of the form that creates a partnership. */
public record NewPartnershipPage(
    Text name,
    Text person,
    Choice region,
    Choice template,
    Choice agency,
    Choice post,
    ErrorSummary errors) {

  /** A text field's value and its error. */
  public record Text(String value, String error) {}

  /** A single-choice field. */
  public record Choice(String field, List<Option> options, String error) {
    public Choice {
      options = List.copyOf(options);
    }

    /** Whether there is more than one option. */
    public boolean asked() {
      return options.size() > 1;
    }
  }

  public record Option(String value, String label, String hint, boolean chosen) {}
}
