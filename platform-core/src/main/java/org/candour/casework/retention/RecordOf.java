package org.candour.casework.retention;

import java.util.Optional;
import org.candour.tenancy.PersonId;
import org.jspecify.annotations.Nullable;

/** A record that is kept for a time: a case, a meeting, or what is known of a person. */
public sealed interface RecordOf {
  /** As a command names what it is about. */
  String subject();

  /** A case, by its reference. */
  record Case(String reference) implements RecordOf {
    @Override
    public String subject() {
      return reference;
    }
  }

  /** What the partnership's own journal knows of one of its people. */
  record Person(PersonId person) implements RecordOf {
    /** Empty where nobody can be called so. */
    public static Optional<RecordOf> called(@Nullable String id) {
      return PersonId.of(id).map(Person::new);
    }

    @Override
    public String subject() {
      return person.value();
    }
  }

  /** A meeting of a body. */
  record Meeting(String body, String meeting) implements RecordOf {
    @Override
    public String subject() {
      return body + "/" + meeting;
    }
  }
}
