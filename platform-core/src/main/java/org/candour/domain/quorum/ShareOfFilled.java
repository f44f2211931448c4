package org.candour.domain.quorum;

import java.util.List;
import java.util.Optional;
import org.candour.domain.body.Attendee;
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
    String says = here.size() + " present of the " + needed + " needed: " + requirementText(filled);
    int more = Math.max(0, needed - here.size());
    return new QuorumRequirement(label(), needed, here.size(), names, says, more(more), false);
  }

  private String requirementText(int filled) {
    return bar.words() + " of the " + filled + " filled " + of.words() + ".";
  }

  private String more(int count) {
    return count + (count == 1 ? " more person in " : " more people in ") + of.words();
  }

  private QuorumRequirement notKnown(List<CountedPerson> here) {
    String says = "It is not known how many " + of.words() + " are filled.";
    return new QuorumRequirement(
        label(),
        here.size() + 1,
        here.size(),
        Headcount.names(here.stream()),
        says,
        "an up-to-date list of members",
        false);
  }

  private String label() {
    return bar.words() + " of the filled " + of.words();
  }

  @Override
  public String words() {
    return Sentence.capitalise(label()) + ".";
  }

  @Override
  public Optional<RemoteAttendanceRule> remoteRule() {
    return Optional.of(remote);
  }
}
