package org.candour.domain.journal;

import java.util.Map;
import java.util.Optional;
import org.candour.domain.criteria.Value;
import org.candour.domain.storage.Stored;
import org.candour.domain.time.EventTime;

/**
 * Part of a referral that was added to a case. It is kept as it was sent, and changes neither the
 * case's facts nor its family. Every answer is stored as personal data.
 */
public sealed interface FurtherReferralEvent extends JournalEvent {
  /** Returns the review whose readers may read it. */
  String review();

  /** Returns the reference on the referrer's receipt. */
  String referral();

  /**
   * The referrer's details and answers.
   *
   * @param framework the version of the policy whose form they filled in
   */
  @Stored("referral-added")
  record ReferralAdded(
      String review,
      String referral,
      int framework,
      String type,
      String agency,
      EventTime received,
      Map<String, Value> answers)
      implements FurtherReferralEvent {
    public ReferralAdded {
      answers = Map.copyOf(answers);
    }
  }

  /** What a referral says about one person. */
  sealed interface AboutPerson extends FurtherReferralEvent {
    /** Returns their place on its list; 0 is the person referred. */
    int position();

    /** Returns who they are in the family, unless they were left out of it. */
    Optional<String> member();

    /** Returns an id for this referral's account of them, which is unique within the case. */
    default String mention() {
      return referral() + "-" + position();
    }

    /** Returns their id in the family, or else that of this mention. */
    default String personId() {
      return member().orElseGet(this::mention);
    }
  }

  /** A person's family details. */
  @Stored("person-referred")
  record PersonReferred(
      String review,
      String referral,
      int position,
      Optional<String> member,
      Map<String, Value> answers)
      implements AboutPerson {
    public PersonReferred {
      answers = Map.copyOf(answers);
    }
  }

  /** The facts of a person who was referred as a subject. */
  @Stored("facts-referred")
  record FactsReferred(
      String review,
      String referral,
      int position,
      Optional<String> member,
      Map<String, Value> answers)
      implements AboutPerson {
    public FactsReferred {
      answers = Map.copyOf(answers);
    }
  }
}
