package org.candour.domain.journal;

import java.time.LocalDate;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.domain.criteria.Value;
import org.candour.domain.storage.Stored;
import org.candour.domain.tenancy.PersonId;

/** An event about who has access to a case. */
public sealed interface AccessEvent extends JournalEvent {
  /**
   * A person now represents an agency in this case and so has access to it.
   *
   * @param contact whether they are the agency's contact, who nominates its other representatives
   */
  @Stored("takes-part")
  record RepresentativeAdded(String agency, PersonId person, boolean contact)
      implements AccessEvent {}

  /** A person no longer represents an agency in this case. */
  @Stored("takes-part-no-longer")
  record RepresentativeRemoved(String agency, PersonId person) implements AccessEvent {}

  /** A person has a conflict of interest and loses access to the case, whatever their roles. */
  @Stored("conflict-declared")
  record ConflictDeclared(PersonId person, Map<String, Value> answers) implements AccessEvent {
    public ConflictDeclared {
      answers = Map.copyOf(answers);
    }
  }

  /** A declared conflict of interest has ended. */
  @Stored("conflict-ended")
  record ConflictEnded(PersonId person, Map<String, Value> answers) implements AccessEvent {
    public ConflictEnded {
      answers = Map.copyOf(answers);
    }
  }

  /**
   * A person made the declarations that the framework requires before papers are shown, identified
   * by their framework ids.
   */
  @Stored("declarations-made")
  record DeclarationsMade(PersonId person, Set<String> declarations) implements AccessEvent {
    public DeclarationsMade {
      declarations = Set.copyOf(declarations);
    }
  }

  /**
   * A person requested access to the case or, if the entry is another's, the business unit
   * requested it for a guest of the case's panel. The reason is a personal value.
   */
  @Stored("access-asked")
  record AccessRequested(PersonId person, Map<String, Value> answers) implements AccessEvent {
    public AccessRequested {
      answers = Map.copyOf(answers);
    }
  }

  /**
   * Access was granted up to and including this day (Europe/London). No entry records its expiry.
   */
  @Stored("access-given")
  record AccessGranted(PersonId person, LocalDate until, Map<String, Value> answers)
      implements AccessEvent {
    public AccessGranted {
      answers = Map.copyOf(answers);
    }
  }

  /** An access request was refused. */
  @Stored("access-refused")
  record AccessRefused(PersonId person, Map<String, Value> answers) implements AccessEvent {
    public AccessRefused {
      answers = Map.copyOf(answers);
    }
  }

  /**
   * One member approved a response of their body to an access request. It takes effect once as many
   * members have approved as the body's rule requires.
   *
   * @param until the last day of access for a grant; otherwise empty
   */
  @Stored("answer-agreed")
  record AccessDecisionApproved(
      PersonId person, Reply act, Optional<LocalDate> until, Map<String, Value> answers)
      implements AccessEvent {
    /** The proposed response to the request. */
    public enum Reply {
      GIVE,
      REFUSE,
      /** Revoke access that was granted. */
      END
    }

    public AccessDecisionApproved {
      until = act == Reply.GIVE ? until : Optional.empty();
      answers = Map.copyOf(answers);
    }

    /**
     * Returns the event to record once enough members have approved. Empty for a grant without a
     * date.
     */
    public Optional<JournalEvent> agreedEvent() {
      return switch (act) {
        case GIVE -> until.map(day -> new AccessGranted(person, day, answers));
        case REFUSE -> Optional.of(new AccessRefused(person, answers));
        case END -> Optional.of(new AccessRevoked(person, answers));
      };
    }

    /** Returns whether both propose the same response, ignoring the reasons given. */
    public boolean isSame(AccessDecisionApproved other) {
      return withAnswers(other.answers()).equals(other);
    }
  }

  /** Access was revoked before its last day. */
  @Stored("access-ended")
  record AccessRevoked(PersonId person, Map<String, Value> answers) implements AccessEvent {
    public AccessRevoked {
      answers = Map.copyOf(answers);
    }
  }

  /** An agency's contact, who was named while still invited, accepted and became this person. */
  @Stored("invitee-joined")
  record InviteeJoined(String agency, PersonId invitee, PersonId person) implements AccessEvent {}
}
