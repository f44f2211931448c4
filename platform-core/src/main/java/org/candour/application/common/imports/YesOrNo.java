package org.candour.application.common.imports;

import java.util.Locale;
import java.util.Optional;

/** The ways in which a spreadsheet writes a Boolean. What it answers depends on its heading. */
public final class YesOrNo {
  private YesOrNo() {}

  /** Also reads what is left of "Yes/No" when one word is struck out. */
  public static Optional<Boolean> read(String text) {
    return switch (text.replace('/', ' ').strip().toLowerCase(Locale.UK)) {
      case "yes", "y", "true", "1" -> Optional.of(true);
      case "no", "n", "false", "0" -> Optional.of(false);
      default -> Optional.empty();
    };
  }
}
