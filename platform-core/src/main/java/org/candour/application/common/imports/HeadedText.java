package org.candour.application.common.imports;

import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/** A cell's text with its heading, because "Yes" means the opposite under "Left?" and "Current". */
public record HeadedText(String heading, String text) {

  /** How a blank cell is shown. */
  static final String EMPTY = "(empty)";

  /** Returns the text that the user matches, such as "Left?: Yes". */
  public String shown() {
    String value = text.isEmpty() ? EMPTY : ImportRow.excerpt(text) + symbolNames();
    return heading.isEmpty() ? value : heading + ": " + value;
  }

  /** Texts are told apart by their letters and digits, so a tick, cross or query is spelt out. */
  String symbolNames() {
    boolean wordless = ImportColumn.normaliseValue(text).isEmpty();
    return ImportRow.excerpt(text)
        .codePoints()
        .filter(c -> wordless || c == '?' || Character.getType(c) == Character.OTHER_SYMBOL)
        .distinct()
        .mapToObj(
            c ->
                " ("
                    + Objects.toString(Character.getName(c), "symbol " + c).toLowerCase(Locale.UK)
                    + ")")
        .collect(Collectors.joining());
  }

  /** Whether it would mean the same in another file. */
  boolean isComplete() {
    return !heading.isEmpty() && !text.isEmpty() && !isShortened();
  }

  boolean isShortened() {
    return !ImportRow.excerpt(text).equals(text);
  }

  /**
   * Returns the value that the text names, or that it chooses from two by answering the heading.
   */
  Optional<ImportOption> stated(List<ImportOption> values) {
    Optional<Boolean> answer = YesOrNo.read(text);
    if (answer.isEmpty()) {
      return values.stream().filter(value -> value.isNamed(text + symbolNames())).findFirst();
    }
    return values.size() == 2 && values.stream().anyMatch(value -> value.isNamed(heading))
        ? values.stream().filter(value -> value.isNamed(heading) == answer.get()).findFirst()
        : Optional.empty();
  }
}
