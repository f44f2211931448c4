package org.candour.config.lint;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.config.error.FrameworkError.Kind;
import org.candour.config.lint.SemanticChecks.Violation;
import org.candour.domain.body.Seat;
import org.candour.domain.framework.Constitution;
import org.candour.domain.framework.Framework;
import org.candour.domain.quorum.vote.AllAye;
import org.candour.domain.quorum.vote.CastingVote;
import org.candour.domain.quorum.vote.Electorate;
import org.candour.domain.quorum.vote.Hurdle;
import org.candour.domain.quorum.vote.Hurdles;
import org.candour.domain.quorum.vote.Majority;
import org.candour.domain.quorum.vote.Unanimity;
import org.candour.domain.quorum.vote.Voting;
import org.candour.domain.quorum.vote.VotingNotSet;

/**
 * Reports a voting method that could not carry an item even with every seat filled and every vote
 * in favour.
 */
final class UnwinnableVoteCheck implements SemanticChecks.Check {
  @Override
  public Stream<Violation> of(Framework framework) {
    return framework.bodies().values().stream()
        .flatMap(
            constitution ->
                Stream.concat(
                    found(constitution, constitution.voting(), "decides by"),
                    constitution.business().entrySet().stream()
                        .flatMap(
                            kind ->
                                kind.getValue().voting().stream()
                                    .flatMap(
                                        voting ->
                                            found(
                                                constitution,
                                                voting,
                                                "business." + kind.getKey() + ".decides by")))));
  }

  private static Stream<Violation> found(Constitution constitution, Voting voting, String key) {
    String path = "bodies." + constitution.body().id() + ".";
    return reasons(voting, constitution.body().seats())
        .map(
            why ->
                new Violation(
                    List.of(path + key, path + "recommended way to decide"),
                    Kind.NEVER_CARRIED,
                    List.of(constitution.body().name(), why)));
  }

  private static Stream<String> reasons(Voting voting, List<Seat> seats) {
    if (voting instanceof VotingNotSet notSet) {
      return notSet.recommended().stream().flatMap(recommended -> reasons(recommended, seats));
    }
    Stream<String> noVoters =
        electorate(voting).stream()
            .filter(voters -> voters.of(seats).isEmpty())
            .map(voters -> "no member from " + voters.label() + " has a vote");
    return voting instanceof Hurdles hurdles && !hurdles.electorate().of(seats).isEmpty()
        ? hurdles.hurdles().stream().flatMap(hurdle -> reasons(hurdles, hurdle, seats))
        : noVoters;
  }

  private static Stream<String> reasons(Hurdles hurdles, Hurdle hurdle, List<Seat> seats) {
    int maximum = hurdles.maximum(seats, hurdle);
    return hurdle.bar().isReachableBy(maximum)
        ? Stream.empty()
        : Stream.of("it needs " + hurdle.displayText() + ", but all the votes total " + maximum);
  }

  private static Optional<Electorate> electorate(Voting voting) {
    if (voting instanceof Majority majority) {
      return Optional.of(majority.electorate());
    }
    if (voting instanceof CastingVote castingVote) {
      return Optional.of(castingVote.electorate());
    }
    if (voting instanceof Hurdles hurdles) {
      return Optional.of(hurdles.electorate());
    }
    if (voting instanceof AllAye allAye) {
      return Optional.of(allAye.electorate());
    }
    return voting instanceof Unanimity unanimity
        ? Optional.of(unanimity.electorate())
        : Optional.empty();
  }
}
