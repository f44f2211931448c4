package org.candour.domain.journal;

import java.time.LocalDate;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.domain.criteria.Value;
import org.candour.domain.storage.Stored;

/** An event that asks agencies for the information they hold. */
public sealed interface AgencyEvent extends JournalEvent {
  /** These agencies are asked for the information they hold. */
  @Stored("agencies-named")
  record AgenciesNamed(String review, Set<String> agencies) implements AgencyEvent {
    public AgenciesNamed {
      agencies = Set.copyOf(agencies);
    }
  }

  /**
   * The business unit did not ask these agencies, although the policy puts the step to every
   * agency. One that is later named as involved is asked after all.
   */
  @Stored("agencies-left-out")
  record AgenciesLeftOut(String review, String step, Set<String> agencies) implements AgencyEvent {
    public AgenciesLeftOut {
      agencies = Set.copyOf(agencies);
    }
  }

  /**
   * A further request was sent to agencies that owe something in a step: with its own deadline,
   * with a message from the business unit (stored as an answer), or as a reminder.
   *
   * @param dueOn the deadline; empty if unchanged
   * @param again whether it is a reminder
   */
  @Stored("agencies-asked")
  record AgenciesAsked(
      String review,
      String step,
      Set<String> agencies,
      @Stored("by") Optional<LocalDate> dueOn,
      boolean again,
      Map<String, Value> answers)
      implements AgencyEvent {
    /** The answer key for the message. */
    public static final String WORDS = "words";

    /** The answer key for the legal basis that the agencies were given. */
    public static final String LEGAL_BASIS = "request-legal-basis";

    /** The answer keys for the first and last days that the return is to cover. */
    public static final String PERIOD_FROM = "request-period-from";

    public static final String PERIOD_TO = "request-period-to";

    /** The answer key that is present if the service had no one at these agencies to tell. */
    public static final String REACHED_NO_ONE = "request-reached-no-one";

    /** The answers that make up the request, as opposed to the reason for a deadline. */
    public static final Set<String> REQUEST = Set.of(WORDS, LEGAL_BASIS, PERIOD_FROM, PERIOD_TO);

    public AgenciesAsked {
      agencies = Set.copyOf(agencies);
      answers = Map.copyOf(answers);
    }
  }
}
