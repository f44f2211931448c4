package org.candour.domain.journal;

import java.util.Map;
import org.candour.domain.criteria.Value;
import org.candour.domain.storage.Stored;

/**
 * An event in a partnership's journal about its public referral form. It holds no text of a
 * referral, and names no case.
 */
public sealed interface PublicReferralEvent extends JournalEvent {
  /** The answer key for the reason for an erasure or a legal hold. */
  String REASON = "reason";

  /** The form was turned on or off. */
  @Stored("referral-form-switched")
  record ReferralFormSwitched(boolean on) implements PublicReferralEvent {}

  /** The business unit dealt with a referral. */
  @Stored("public-referral-handled")
  record PublicReferralHandled(String reference, Handling handling, Map<String, Value> answers)
      implements PublicReferralEvent {
    public PublicReferralHandled {
      answers = Map.copyOf(answers);
    }
  }

  /** What was done with a referral. Adding it to a case counts as accepting it. */
  @Stored
  enum Handling {
    ACCEPTED,
    DECLINED,
    ERASED,
    HOLD_PLACED,
    HOLD_LIFTED
  }
}
