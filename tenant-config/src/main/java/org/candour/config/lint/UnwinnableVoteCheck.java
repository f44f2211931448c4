package org.candour.config.lint;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.candour.config.error.FrameworkError.Kind;
import org.candour.domain.body.Body;
import org.candour.domain.body.Seat;
import org.candour.domain.framework.Constitution;
import org.candour.domain.framework.Framework;
import org.candour.domain.quorum.vote.Hurdle;
import org.candour.domain.quorum.vote.Hurdles;
import org.candour.domain.quorum.vote.Voting;
import org.candour.domain.quorum.vote.VotingNotSet;

/**
 * Reports a voting method that could not carry an item even with every seat filled and every vote
 * in favour.
 */
final class UnwinnableVoteCheck implements SemanticChecks.Check {
  @Override
  public void check(Framework framework, Violations found) {
    for (Constitution constitution : framework.bodies().values()) {
      Body body = constitution.body();
      Violations inBody = found.in("bodies." + body.id());
      for (Map.Entry<String, Voting> method : votingMethods(constitution).entrySet()) {
        List<String> keys = List.of(method.getKey(), "recommended way to decide");
        reasons(method.getValue(), body.seats())
            .forEach(why -> inBody.atOneOf(keys, Kind.NEVER_CARRIED, body.name(), why));
      }
    }
  }

  /** Returns how a body decides each kind of business, by its path in the body's section. */
  static Map<String, Voting> votingMethods(Constitution constitution) {
    Map<String, Voting> methods = new LinkedHashMap<>(Map.of("decides by", constitution.voting()));
    constitution
        .business()
        .forEach(
            (id, kind) ->
                kind.voting().ifPresent(own -> methods.put("business." + id + ".decides by", own)));
    return methods;
  }

  private static Stream<String> reasons(Voting voting, List<Seat> seats) {
    if (voting instanceof VotingNotSet notSet) {
      return notSet.recommended().stream().flatMap(recommended -> reasons(recommended, seats));
    }
    if (voting.electorate().of(seats).isEmpty()) {
      return Stream.of("no member from " + voting.electorate().label() + " has a vote");
    }
    return voting instanceof Hurdles hurdles
        ? hurdles.hurdles().stream().flatMap(hurdle -> reasons(hurdles, hurdle, seats))
        : Stream.empty();
  }

  private static Stream<String> reasons(Hurdles hurdles, Hurdle hurdle, List<Seat> seats) {
    int maximum = hurdles.maximum(seats, hurdle);
    return hurdle.bar().isReachableBy(maximum)
        ? Stream.empty()
        : Stream.of("it needs " + hurdle.displayText() + ", but all the votes total " + maximum);
  }
}
