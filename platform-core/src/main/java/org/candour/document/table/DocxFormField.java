package org.candour.document.table;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** A drop-down or check box of a Word form, whose value is stored as a setting and not as text. */
final class DocxFormField {
  private static final int MAX_ENTRIES = 1_000;

  private final List<String> entries = new ArrayList<>();
  private boolean checkBox;
  private String initial = "0";
  private Optional<String> chosen = Optional.empty();

  /** Reads one element inside {@code ffData}. */
  void read(String name, String value) {
    switch (name) {
      case "checkBox" -> checkBox = true;
      case "default" -> initial = value;
      case "result", "checked" -> chosen = Optional.of(value);
      case "listEntry" -> {
        if (entries.size() < MAX_ENTRIES) {
          entries.add(value);
        }
      }
      default -> {}
    }
  }

  /** Returns what Word shows; empty for a text field, whose text follows it. */
  String shown() {
    String value = chosen.orElse(initial);
    if (checkBox) {
      return Set.of("0", "false", "off").contains(value) ? "☐" : "☒";
    }
    int index = value.matches("\\d{1,4}") ? Integer.parseInt(value) : 0;
    return index < entries.size() ? entries.get(index) : "";
  }
}
