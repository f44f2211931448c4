package org.candour.domain.quorum;

import java.util.List;
import java.util.Optional;
import org.candour.domain.body.Attendee;
import org.candour.domain.rule.Plural;
import org.candour.domain.rule.Sentence;

/**
 * A quorum of a share of the filled seats, either all of them or one class. Vacant seats are
 * ignored, so a body that cannot fill them can still meet. A class with no holders requires no
 * attendees, but a whole body always requires at least one.
 */
public record ShareOfFilled(Threshold bar, SeatClass of, RemoteAttendanceRule remote)
    implements Quorum {
  @Override
  public QuorumVerdict evaluate(List<Attendee> present, SeatOccupancy occupancy) {
    Headcount counted = QuorumHeadcounts.among(present, remote);
    List<CountedPerson> here =
        counted.heads().stream()
            .filter(
                countedPerson ->
                    countedPerson.seats().stream()
                        .anyMatch(attendee -> of.includes(attendee.seatTags())))
            .toList();
    return QuorumVerdict.of(
        List.of(occupancy.known() ? need(here, occupancy.holdersIn(of)) : notKnown(here)),
        counted.notCounted());
  }

  private QuorumRequirement need(List<CountedPerson> here, int filled) {
    int needed = of.tag().isEmpty() ? Math.max(1, bar.needed(filled)) : bar.needed(filled);
    List<String> names = Headcount.names(here.stream());
    String message =
        here.size() + " present of the " + needed + " needed: " + requirementText(filled);
    int more = Math.max(0, needed - here.size());
    return new QuorumRequirement(label(), needed, here.size(), names, message, more(more), false);
  }

  private String requirementText(int filled) {
    return bar.displayText() + " of the " + filled + " filled " + of.displayText() + ".";
  }

  private String more(int count) {
    return Plural.count(count, "more person in ", "more people in ") + of.displayText();
  }

  private QuorumRequirement notKnown(List<CountedPerson> here) {
    String message = "It is not known how many " + of.displayText() + " are filled.";
    return new QuorumRequirement(
        label(),
        here.size() + 1,
        here.size(),
        Headcount.names(here.stream()),
        message,
        "an up-to-date list of members",
        false);
  }

  private String label() {
    return bar.displayText() + " of the filled " + of.displayText();
  }

  @Override
  public String displayText() {
    return Sentence.capitalise(label()) + ".";
  }

  @Override
  public Optional<RemoteAttendanceRule> remoteRule() {
    return Optional.of(remote);
  }
}
