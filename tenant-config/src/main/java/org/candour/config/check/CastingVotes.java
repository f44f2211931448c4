package org.candour.config.check;

import java.util.stream.Stream;
import org.candour.criteria.Criterion;
import org.candour.framework.Constitution;
import org.candour.quorum.vote.CastingVote;
import org.candour.quorum.vote.Voting;

/** Finds a body's conditional casting votes, across all its kinds of business. */
final class CastingVotes {
  private CastingVotes() {}

  /**
   * The condition of one casting vote.
   *
   * @param path the document path of the casting vote
   */
  record InSomeCases(String path, Criterion when) {}

  static Stream<InSomeCases> of(Constitution its) {
    String path = "bodies." + its.body().id() + ".";
    return Stream.concat(
        of(its.voting(), path),
        its.business().entrySet().stream()
            .flatMap(
                kind ->
                    kind.getValue().voting().stream()
                        .flatMap(voting -> of(voting, path + "business." + kind.getKey() + "."))));
  }

  private static Stream<InSomeCases> of(Voting voting, String path) {
    return voting instanceof CastingVote its
        ? its.onlyWhen().stream()
            .map(when -> new InSomeCases(path + "decides by.casting vote", when))
        : Stream.empty();
  }
}
