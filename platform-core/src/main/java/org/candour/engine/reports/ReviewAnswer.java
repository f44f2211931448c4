package org.candour.engine.reports;

import java.util.stream.Collectors;
import org.candour.domain.criteria.Meaning;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;

/**
 * An answer to one of the framework's questions.
 *
 * @param source the agency that gave it, or else the step; empty for a fact of the case
 * @param sequence the entry that holds it; 0 for a fact of the case
 */
public record ReviewAnswer(Field field, Value value, Origin origin, String source, long sequence) {

  /** Where an answer was given. */
  public enum Origin {
    FACT,
    REFERRAL,
    /**
     * Can be quoted but is never drafted from, which would change reports that are already signed.
     */
    REFERRAL_NOTE,
    AGENCY,
    DECISION,
    OTHER_STEP
  }

  /** Returns the answer as text, with a line for each member of a group. */
  public String text() {
    return field.kind() == FieldKind.GROUP && value.open() instanceof Value.Rows group
        ? group.rows().stream().map(field::displayText).collect(Collectors.joining("\n"))
        : field.displayText(value).replace("\r\n", "\n").strip();
  }

  public boolean isNarrative() {
    return field.kind() == FieldKind.NARRATIVE || field.kind() == FieldKind.GROUP;
  }

  /** Whether it says how things stood when it was given, and so goes out of date. */
  public boolean isAboutPresent() {
    return field.meaning() == Meaning.PRESENT_SAFETY || field.meaning() == Meaning.PROCEEDINGS;
  }

  public boolean fromAgency() {
    return origin == Origin.AGENCY;
  }
}
