package org.candour.quorum;

import java.util.List;
import java.util.Optional;
import org.candour.body.Attendee;

/**
 * A quorum of a minimum number of members.
 *
 * @param of the party they must belong to; empty for any member
 */
public record AtLeast(int count, Optional<Party> of, Remote remote) implements Quorum {
  public AtLeast {
    if (count < 1) {
      throw new IllegalArgumentException("a quorum asks for at least one person");
    }
  }

  @Override
  public QuorumVerdict judge(List<Attendee> present, Filled filled) {
    Headcount counted = Counted.among(present, remote);
    return QuorumVerdict.of(
        List.of(need(of.map(counted::who).orElse(counted.heads()))), counted.notCounted());
  }

  private Need need(List<CountedPerson> here) {
    return People.need(count, here, from());
  }

  private String from() {
    return of.map(party -> " from " + party.label()).orElse("");
  }

  @Override
  public String words() {
    return "At least " + People.members(count) + from() + ".";
  }

  @Override
  public Optional<Remote> online() {
    return Optional.of(remote);
  }
}
