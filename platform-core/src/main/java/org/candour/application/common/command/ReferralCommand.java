package org.candour.application.common.command;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.candour.domain.criteria.Value;
import org.candour.domain.storage.Stored;

/** A command that makes a referral, as a new case or in one that exists. */
public sealed interface ReferralCommand extends Command {
  /** Makes a referral, which creates a case with its first review. */
  @Stored("Refer")
  @CommandLabel("Refer a case")
  record Refer(
      String type,
      String agency,
      Map<String, Value> facts,
      Map<String, Value> answers,
      Optional<ReferredFamily> family)
      implements ReferralCommand {
    /** Creates a referral that gives no details of the family. */
    public Refer(String type, String agency, Map<String, Value> facts, Map<String, Value> answers) {
      this(type, agency, facts, answers, Optional.empty());
    }
  }

  /** Adds a referral that the business unit has typed in to a case, and opens none for it. */
  @Stored("ReferIntoCase")
  @CommandLabel("Add a typed referral to a case")
  record ReferIntoCase(
      Refer sent,
      String caseReference,
      List<PublicReferralCommand.PersonChoice> people,
      List<PublicReferralCommand.ContactWarning> warnings)
      implements ReferralCommand {}

  /**
   * Adds the referral of a duplicate case to another case, and closes the duplicate.
   *
   * @param reference the duplicate's
   */
  @Stored("JoinDuplicate")
  @CommandLabel("Add a duplicate case’s referral to a case")
  record JoinDuplicate(
      String reference,
      String caseReference,
      List<PublicReferralCommand.PersonChoice> people,
      List<PublicReferralCommand.ContactWarning> warnings)
      implements ReferralCommand {}

  /**
   * The family as given in a referral.
   *
   * @param subject further details of the subject
   * @param relatives the details of each relative, who may be related to a subject or to those
   *     before them
   * @param subjects the facts of the relatives who are also subjects, by their index in that list
   */
  @Stored
  record ReferredFamily(
      Map<String, Value> subject,
      List<Map<String, Value>> relatives,
      Map<Integer, Map<String, Value>> subjects) {
    public ReferredFamily {
      subjects = Objects.requireNonNullElse(subjects, Map.of());
    }

    /** Returns a copy in which these relatives are also subjects. */
    public ReferredFamily withSubjects(Map<Integer, Map<String, Value>> further) {
      return new ReferredFamily(subject, relatives, further);
    }

    /** Returns the family, or empty if nothing was given. */
    public static Optional<ReferredFamily> of(
        Map<String, Value> subject, List<Map<String, Value>> relatives) {
      return subject.isEmpty() && relatives.isEmpty()
          ? Optional.empty()
          : Optional.of(new ReferredFamily(subject, relatives, Map.of()));
    }
  }
}
