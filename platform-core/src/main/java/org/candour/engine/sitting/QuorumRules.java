package org.candour.engine.sitting;

import java.util.Optional;
import org.candour.criteria.Facts;
import org.candour.framework.Constitution;
import org.candour.journal.Sitting;
import org.candour.quorum.QuorumVerdict;
import org.candour.quorum.SeatOccupancy;
import org.candour.rule.Enforcement;
import org.candour.rule.Reason;

/**
 * Evaluates one body's quorum under its rule. Nothing can be decided with no members present,
 * whatever the quorum or the rule's enforcement level.
 */
public record QuorumRules(Constitution constitution) {

  /** The quorum verdict, with the refusal to use if the meeting is inquorate. */
  public record QuorumResult(QuorumVerdict verdict, Reason reason) {}

  /** Evaluates the quorum. Which seats apply depends on the case's facts. */
  public QuorumResult evaluate(Sitting sitting, Facts facts) {
    SeatOccupancy filled = SeatOccupancy.of(constitution.body().seatsFor(facts), sitting.filled());
    QuorumVerdict quorum = constitution.quorum().evaluate(sitting.present(), filled);
    boolean nobody = noMemberPresent(sitting);
    QuorumVerdict verdict = nobody ? quorum.withNoMembersPresent() : quorum;
    Reason reason =
        new Reason(
            Reason.Kind.RULE,
            constitution.body().name() + ": " + verdict.says(),
            Optional.of(
                nobody
                    ? "Record who was there, or name a time at which somebody was."
                    : "Decide once the meeting is quorate."),
            constitution.quorumRule().map(rule -> nobody ? rule.at(Enforcement.REFUSE) : rule),
            Optional.of("attendance"));
    return new QuorumResult(verdict, reason);
  }

  private boolean noMemberPresent(Sitting sitting) {
    boolean seats = !constitution.body().seats().isEmpty();
    return sitting.present().stream()
        .noneMatch(attendee -> !seats || (attendee.as().seated() && attendee.seat().isPresent()));
  }
}
