package org.candour.application.common.command;

import java.util.Optional;
import org.candour.domain.body.appointment.AwayPeriod;
import org.candour.domain.storage.Stored;
import org.candour.domain.tenancy.PersonId;

/** A command on a person's name or contact details. */
public sealed interface PersonCommand extends PeopleCommand {
  /**
   * Sets a person's name in the partnership.
   *
   * @param address the work email address; an empty string removes it, and an absent value leaves
   *     it unchanged
   */
  @Stored("NamePerson")
  @CommandLabel("Record a person’s name")
  record NamePerson(PersonId person, String name, Optional<String> address)
      implements PersonCommand {
    /** Creates the command without changing the email address. */
    public NamePerson(PersonId person, String name) {
      this(person, name, Optional.empty());
    }
  }

  /**
   * Sets a person's contact details and when they are away. Omitted values are cleared. Users may
   * set their own, and the business unit anyone's.
   */
  @Stored("SayHowToReach")
  @CommandLabel("Update contact details")
  record SetContactDetails(
      PersonId person, Optional<String> telephone, @Stored("cover") Optional<AwayPeriod> away)
      implements PersonCommand {}

  /** Signs another person out of every browser, and refuses their existing tokens. */
  @Stored("EndSessions")
  @CommandLabel("End a person’s sessions")
  record EndSessions(PersonId person) implements PersonCommand {}
}
