package org.candour.domain.journal;

import java.time.LocalDate;
import java.util.Map;
import java.util.Optional;
import org.candour.domain.criteria.Value;
import org.candour.domain.storage.Stored;
import org.candour.domain.tenancy.PersonId;

/**
 * An event about contact with a case's family or practitioners. Every answer is stored as personal
 * data, whatever its type.
 */
public sealed interface ContactEvent extends JournalEvent {

  /** Returns the id of the family member or practitioner concerned, if there is one. */
  default Optional<String> about() {
    return Optional.empty();
  }

  /** The person who leads contact with the family, in every review of the case, was named. */
  @Stored("family-contact-named")
  record FamilyContactNamed(PersonId person) implements ContactEvent {}

  /**
   * Contact details were recorded. The first such event for a practitioner adds them to the case.
   *
   * @param answers only the changed details; "not known" clears one
   */
  @Stored("contact-details-recorded")
  record ContactDetailsRecorded(String member, Map<String, Value> answers) implements ContactEvent {
    public ContactDetailsRecorded {
      answers = Map.copyOf(answers);
    }

    @Override
    public Optional<String> about() {
      return Optional.of(member);
    }
  }

  /** A step that is repeated for each person was recorded for one of them. */
  @Stored("contact-made")
  record ContactMade(String review, String step, String member, Map<String, Value> answers)
      implements ContactEvent, StepEvent {
    public ContactMade {
      answers = Map.copyOf(answers);
    }

    @Override
    public Optional<String> about() {
      return Optional.of(member);
    }
  }

  /** A call, visit or letter that belongs to no step was noted. */
  @Stored("contact-noted")
  record ContactNoted(String member, Map<String, Value> answers) implements ContactEvent {
    public ContactNoted {
      answers = Map.copyOf(answers);
    }

    @Override
    public Optional<String> about() {
      return Optional.of(member);
    }
  }

  /** Something was promised to a member of the family by a date. */
  @Stored("promise-made")
  record PromiseMade(
      String promise, String member, @Stored("by") LocalDate dueOn, Map<String, Value> answers)
      implements ContactEvent {
    public PromiseMade {
      answers = Map.copyOf(answers);
    }

    @Override
    public Optional<String> about() {
      return Optional.of(member);
    }
  }

  /** A promise was kept, or the family was told why it could not be. */
  @Stored("promise-closed")
  record PromiseClosed(String promise, String member, Map<String, Value> answers)
      implements ContactEvent {
    public PromiseClosed {
      answers = Map.copyOf(answers);
    }

    @Override
    public Optional<String> about() {
      return Optional.of(member);
    }
  }

  /**
   * The family must not be approached. A further such event replaces the details of the open pause.
   *
   * @param since when it was asked for, which may be before the referral
   * @param checkOn when the business unit is to check it. It does not end then
   */
  @Stored("contact-paused")
  record ContactPaused(LocalDate since, LocalDate checkOn, Map<String, Value> answers)
      implements ContactEvent {
    public ContactPaused {
      answers = Map.copyOf(answers);
    }
  }

  /** The pause in contact with the family ended. */
  @Stored("contact-resumed")
  record ContactResumed() implements ContactEvent {}
}
