package org.candour.config.form;

import java.util.List;

/** The submitted values of a policy form, by field name. */
@FunctionalInterface
public interface PolicyFormSubmission {
  /** Returns every value submitted for a field. */
  List<String> all(String name);

  /** Returns the first value, trimmed, or an empty string if there is none. */
  default String text(String name) {
    return all(name).stream().findFirst().map(org.candour.domain.form.TextInput::strip).orElse("");
  }
}
