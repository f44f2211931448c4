package org.candour.engine.decisions;

import java.util.List;
import java.util.Optional;
import org.candour.domain.criteria.Facts;
import org.candour.domain.framework.Constitution;
import org.candour.domain.journal.Sitting;
import org.candour.domain.quorum.QuorumNotSet;
import org.candour.domain.quorum.QuorumRequirement;
import org.candour.domain.quorum.QuorumVerdict;
import org.candour.domain.quorum.SeatOccupancy;
import org.candour.domain.rule.Enforcement;
import org.candour.domain.rule.Reason;

/**
 * Evaluates one body's quorum under its rule. Nothing can be decided with no members present,
 * whatever the quorum or the rule's enforcement level.
 */
public record QuorumRules(Constitution constitution) {
  /** The remedy when some members are present, but too few. */
  public static final String ADD_MEMBERS = "Add the missing members or rebook the meeting.";

  /** The quorum verdict, with the refusal to use if the meeting is inquorate. */
  public record QuorumResult(QuorumVerdict verdict, Reason reason) {}

  /** Evaluates the quorum. Which seats apply depends on the case's facts. */
  public QuorumResult evaluate(Sitting sitting, Facts facts) {
    SeatOccupancy occupancy =
        SeatOccupancy.of(constitution.body().seatsFor(facts), sitting.filled());
    QuorumVerdict quorum = constitution.quorum().evaluate(sitting.present(), occupancy);
    boolean nobody = noMemberPresent(sitting);
    QuorumVerdict verdict = nobody ? quorum.withNoMembersPresent() : quorum;
    Reason reason =
        new Reason(
            Reason.Kind.RULE,
            constitution.body().name() + ": " + verdict.message(),
            Optional.of(
                nobody
                    ? "Record attendance, or enter a time when members were present."
                    : ADD_MEMBERS),
            constitution.quorumRule().map(rule -> nobody ? rule.at(Enforcement.REFUSE) : rule),
            Optional.of("attendance"));
    return new QuorumResult(verdict, reason);
  }

  /** Returns who is missing from a recommended quorum that has not been adopted. */
  public List<String> absentPartners(Sitting sitting) {
    return constitution.quorum() instanceof QuorumNotSet unset && !unset.adopted()
        ? unset.evaluate(sitting.present()).needs().stream()
            .filter(need -> need.representative() && !need.met())
            .map(QuorumRequirement::label)
            .toList()
        : List.of();
  }

  private boolean noMemberPresent(Sitting sitting) {
    boolean seats = !constitution.body().seats().isEmpty();
    return sitting.present().stream()
        .noneMatch(attendee -> !seats || (attendee.as().seated() && attendee.seat().isPresent()));
  }
}
