package org.candour.config.lint;

import java.util.stream.Stream;
import org.candour.domain.criteria.Criterion;
import org.candour.domain.framework.Constitution;
import org.candour.domain.quorum.vote.CastingVote;
import org.candour.domain.quorum.vote.Voting;

/** Finds a body's conditional casting votes, across all its kinds of business. */
final class ConditionalCastingVotes {
  private ConditionalCastingVotes() {}

  /**
   * The condition of one casting vote.
   *
   * @param path the document path of the casting vote
   */
  record Condition(String path, Criterion when) {}

  static Stream<Condition> of(Constitution constitution) {
    String path = "bodies." + constitution.body().id() + ".";
    return Stream.concat(
        of(constitution.voting(), path),
        constitution.business().entrySet().stream()
            .flatMap(
                kind ->
                    kind.getValue().voting().stream()
                        .flatMap(voting -> of(voting, path + "business." + kind.getKey() + "."))));
  }

  private static Stream<Condition> of(Voting voting, String path) {
    return voting instanceof CastingVote castingVote
        ? castingVote.onlyWhen().stream()
            .map(when -> new Condition(path + "decides by.casting vote", when))
        : Stream.empty();
  }
}
