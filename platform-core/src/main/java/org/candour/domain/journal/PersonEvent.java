package org.candour.domain.journal;

import java.util.Map;
import org.candour.domain.criteria.Value;
import org.candour.domain.storage.Stored;
import org.candour.domain.tenancy.PersonId;

/** An event in a partnership's journal about a person's name or contact details. */
public sealed interface PersonEvent extends JournalEvent {
  /**
   * A person was added, or their name or work email address changed. Both are answers ({@link
   * #NAME} and {@link #ADDRESS}), so they are stored outside the journal. An omitted address leaves
   * the previous one unchanged.
   */
  @Stored("person-named")
  record PersonNamed(PersonId person, Map<String, Value> answers) implements PersonEvent {
    /** The answer key for the name. */
    public static final String NAME = "name";

    /** The answer key for the work email address; "not known" removes it. */
    public static final String ADDRESS = "address";

    public PersonNamed {
      answers = Map.copyOf(answers);
    }
  }

  /**
   * A person's telephone number, time away and cover, replacing any earlier ones. All are answers,
   * so they are stored outside the journal.
   */
  @Stored("how-to-reach")
  record ContactDetailsSet(PersonId person, Map<String, Value> answers) implements PersonEvent {
    /** The answer key for the telephone number. */
    public static final String TELEPHONE = "telephone";

    /** The answer key for the id of the person providing cover, if anyone does. */
    public static final String COVERED_BY = "covered-by";

    /** The answer key for the first day away. */
    public static final String COVERED_FROM = "covered-from";

    /** The answer key for the last day away. */
    public static final String COVERED_UNTIL = "covered-until";

    public ContactDetailsSet {
      answers = Map.copyOf(answers);
    }
  }

  /**
   * The business unit ended a person's sessions. Nothing from an earlier sign-in is accepted.
   *
   * @param account the account that they signed in with at the time
   */
  @Stored("sessions-ended")
  record SessionsEnded(PersonId person, PersonId account) implements PersonEvent {}
}
