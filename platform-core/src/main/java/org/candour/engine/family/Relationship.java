package org.candour.engine.family;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What one person is to another: Leanne is the {@link #MOTHER} of Evie. */
public enum Relationship {
  MOTHER("Mother", Kind.PARENT, Sex.FEMALE, null),
  FATHER("Father", Kind.PARENT, Sex.MALE, null),
  PARENT("Parent", Kind.PARENT, null, null),
  SISTER("Sister", Kind.SIBLING, Sex.FEMALE, null),
  BROTHER("Brother", Kind.SIBLING, Sex.MALE, null),
  SIBLING("Sibling", Kind.SIBLING, null, null),
  MATERNAL_HALF_SIBLING("Maternal half-sibling", Kind.CHILD, null, Sex.FEMALE),
  PATERNAL_HALF_SIBLING("Paternal half-sibling", Kind.CHILD, null, Sex.MALE),
  MOTHERS_PARTNER("Mother’s partner", Kind.PARTNER, null, Sex.FEMALE),
  FATHERS_PARTNER("Father’s partner", Kind.PARTNER, null, Sex.MALE),
  MATERNAL_GRANDMOTHER("Maternal grandmother", Kind.PARENT, Sex.FEMALE, Sex.FEMALE),
  MATERNAL_GRANDFATHER("Maternal grandfather", Kind.PARENT, Sex.MALE, Sex.FEMALE),
  PATERNAL_GRANDMOTHER("Paternal grandmother", Kind.PARENT, Sex.FEMALE, Sex.MALE),
  PATERNAL_GRANDFATHER("Paternal grandfather", Kind.PARENT, Sex.MALE, Sex.MALE),
  DAUGHTER("Daughter", Kind.CHILD, Sex.FEMALE, null),
  SON("Son", Kind.CHILD, Sex.MALE, null),
  CHILD("Child", Kind.CHILD, null, null),
  SPOUSE("Spouse or civil partner", Kind.SPOUSE, null, null),
  PARTNER("Partner", Kind.PARTNER, null, null),
  FORMER_PARTNER("Former partner", Kind.FORMER_PARTNER, null, null),
  CARER("Carer", Kind.OTHER, null, null),
  OTHER_RELATIVE("Other relative", Kind.OTHER, null, null),
  UNRELATED("Friend, lodger or other", Kind.OTHER, null, null);

  /** The line that joins two people in a genogram. */
  public enum Kind {
    PARENT,
    CHILD,
    SIBLING,
    SPOUSE,
    PARTNER,
    FORMER_PARTNER,
    OTHER
  }

  private final String label;
  private final Kind kind;
  private final @Nullable Sex sex;
  private final @Nullable Sex throughParent;

  Relationship(String label, Kind kind, @Nullable Sex sex, @Nullable Sex throughParent) {
    this.label = label;
    this.kind = kind;
    this.sex = sex;
    this.throughParent = throughParent;
  }

  /** Returns the stored and published code, such as {@code mothers-partner}. */
  public String id() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  public String label() {
    return label;
  }

  Kind kind() {
    return kind;
  }

  /** Returns the sex that the word implies, if any. */
  Optional<Sex> sex() {
    return Optional.ofNullable(sex);
  }

  /** Returns the parent to whom {@link #kind} applies: a mother's partner is joined to her. */
  Optional<Sex> throughParent() {
    return Optional.ofNullable(throughParent);
  }

  /** Returns what the other person is in return: a mother's daughter, son or child. */
  public Relationship inverse(Optional<Sex> other) {
    if (throughParent != null) {
      return kind == Kind.CHILD ? this : OTHER_RELATIVE;
    }
    return switch (kind) {
      case PARENT -> other.map(known -> bySex(known, DAUGHTER, SON, CHILD)).orElse(CHILD);
      case CHILD -> other.map(known -> bySex(known, MOTHER, FATHER, PARENT)).orElse(PARENT);
      case SIBLING -> other.map(known -> bySex(known, SISTER, BROTHER, SIBLING)).orElse(SIBLING);
      default -> this == CARER ? UNRELATED : this;
    };
  }

  private static Relationship bySex(
      Sex sex, Relationship female, Relationship male, Relationship either) {
    return Stream.of(female, male).filter(word -> word.sex == sex).findFirst().orElse(either);
  }

  static Optional<Relationship> of(String id) {
    return Arrays.stream(values()).filter(each -> each.id().equals(id)).findFirst();
  }
}
