package org.candour.domain.form;

import java.util.List;

/** One option of a coded list. The journal stores the id; users see the label. */
public record Option(String id, String label) {
  /** Returns the label of the option with this id, or the id if there is none. */
  public static String labelOf(List<Option> options, String id) {
    return options.stream()
        .filter(option -> option.id.equals(id))
        .map(Option::label)
        .findFirst()
        .orElse(id);
  }
}
