package org.candour.application.common.identifiers;

/** The kinds of detail by which a reader could identify the people in a case. */
public enum IdentifierKind {
  NAME("Name"),
  SIMILAR_NAME("Possible misspelling of a name"),
  BIRTH_DATE("Date of birth"),
  DEATH_DATE("Date of death or fatal incident"),
  ADDRESS("Address"),
  SCHOOL("School or local organisation"),
  REFERENCE("NHS number or case reference"),
  RESTRICTED("Restricted words or an unsafe address");

  private final String label;

  IdentifierKind(String label) {
    this.label = label;
  }

  public String label() {
    return label;
  }
}
