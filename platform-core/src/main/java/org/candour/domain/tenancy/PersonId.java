package org.candour.domain.tenancy;

import java.util.Optional;
import org.candour.domain.storage.Stored;
import org.jspecify.annotations.Nullable;

/** A person's id, as known to the sign-in. It identifies them but implies no permissions. */
@Stored
public record PersonId(String value) {
  /** Contains a space, which no account id can. */
  private static final String PROVISIONAL = "invited ";

  /** The maximum length of an id, in characters. */
  public static final int LONGEST = 80;

  /** Stands for a referrer with no account, among those whom a notice is emailed to. */
  public static final PersonId REFERRER = new PersonId("the referrer");

  public PersonId {
    if (!isValid(value)) {
      throw new IllegalArgumentException("a person id has 1 to 80 characters");
    }
  }

  /** Parses an id, or returns empty if it is invalid. */
  public static Optional<PersonId> of(@Nullable String value) {
    return Optional.ofNullable(value).filter(PersonId::isValid).map(PersonId::new);
  }

  private static boolean isValid(String value) {
    return !value.isBlank() && value.length() <= LONGEST;
  }

  @Override
  public String toString() {
    return value;
  }

  /** Returns the id that an invited person has until they accept. */
  public static PersonId provisional(String invitation) {
    return new PersonId(PROVISIONAL + invitation);
  }

  /** Returns whether an id is an invitee's rather than an account's. */
  public static boolean isProvisional(PersonId person) {
    return person.value().startsWith(PROVISIONAL);
  }
}
