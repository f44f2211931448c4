package org.candour.engine.family;

import java.util.Arrays;
import java.util.Optional;
import org.candour.domain.form.Option;

/** A person's sex, which determines their symbol in a genogram. */
public enum Sex {
  FEMALE("female", "Female"),
  MALE("male", "Male"),
  OTHER("other", "Other");

  private final String id;
  private final String label;

  Sex(String id, String label) {
    this.id = id;
    this.label = label;
  }

  public String label() {
    return label;
  }

  public Option option() {
    return new Option(id, label);
  }

  static Optional<Sex> of(String id) {
    return Arrays.stream(values()).filter(sex -> sex.id.equals(id)).findFirst();
  }
}
