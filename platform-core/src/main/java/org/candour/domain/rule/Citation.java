package org.candour.domain.rule;

import java.util.regex.Pattern;

/** The location of a rule in the partnership's published document. */
public record Citation(String document, String section) {
  private static final Pattern LAW = Pattern.compile("\\b(Act|Regulations|Order) (19|20)\\d{2}\\b");

  /** Returns whether the source looks like legislation from its name, such as Children Act 2004. */
  public boolean isLaw() {
    return LAW.matcher(displayText()).find();
  }

  /** Formats the document and section as one line. */
  public String displayText() {
    return section.isBlank() ? document : document + ", " + section;
  }
}
