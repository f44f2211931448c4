package org.candour.application.records.retention;

import java.util.Optional;
import org.candour.domain.tenancy.PersonId;
import org.jspecify.annotations.Nullable;

/**
 * Identifies a record with a retention period: a case, a referral, a meeting or a person's details.
 */
public sealed interface RetainedRecordId {
  /** Returns the identifier that commands use for this record. */
  String subject();

  /** A case, identified by its reference. */
  record Case(String reference) implements RetainedRecordId {
    @Override
    public String subject() {
      return reference;
    }
  }

  /** The details of a person in the partnership's own journal. */
  record Person(PersonId person) implements RetainedRecordId {
    /** Parses a person id. Returns empty if it is not a valid id. */
    public static Optional<RetainedRecordId> parse(@Nullable String id) {
      return PersonId.of(id).map(Person::new);
    }

    @Override
    public String subject() {
      return person.value();
    }
  }

  /** A public referral that no case has. It is held and erased through the inbox. */
  record Referral(String subject) implements RetainedRecordId {}

  record Meeting(String body, String meeting) implements RetainedRecordId {
    @Override
    public String subject() {
      return body + "/" + meeting;
    }
  }
}
