package org.candour.config.lint;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.config.error.FrameworkError.Kind;
import org.candour.domain.body.Agency;
import org.candour.domain.body.Seat;
import org.candour.domain.framework.Constitution;
import org.candour.domain.framework.Framework;
import org.candour.domain.quorum.AtLeast;
import org.candour.domain.quorum.CappedQuorum;
import org.candour.domain.quorum.CombinedQuorum;
import org.candour.domain.quorum.DifferentAgencies;
import org.candour.domain.quorum.EachOf;
import org.candour.domain.quorum.Quorum;
import org.candour.domain.quorum.QuorumNotSet;
import org.candour.domain.quorum.QuorumParty;
import org.candour.domain.quorum.SeatClass;
import org.candour.domain.quorum.ShareOfFilled;

/** Reports a quorum that its body could not meet even with every seat filled. */
final class UnreachableQuorumCheck implements SemanticChecks.Check {
  @Override
  public void check(Framework framework, Violations found) {
    for (Constitution constitution : framework.bodies().values()) {
      Map<String, Quorum> quorums = new LinkedHashMap<>();
      Quorum own = constitution.quorum();
      quorums.put(own instanceof QuorumNotSet ? "recommended quorum" : "quorum", own);
      constitution
          .business()
          .forEach(
              (id, kind) ->
                  kind.quorum()
                      .ifPresent(quorum -> quorums.put("business." + id + ".quorum", quorum)));
      String name = constitution.body().name();
      Violations inBody = found.in("bodies." + constitution.body().id());
      quorums.forEach(
          (key, quorum) ->
              reasons(framework, constitution, quorum)
                  .forEach(why -> inBody.at(key, Kind.QUORUM_OUT_OF_REACH, name, why)));
    }
  }

  private static Stream<String> reasons(
      Framework framework, Constitution constitution, Quorum quorum) {
    if (quorum instanceof EachOf each) {
      return each.parties().stream()
          .filter(party -> places(framework, constitution, Optional.of(party)) == 0)
          .map(party -> "no member represents " + party.label());
    }
    if (quorum instanceof AtLeast least) {
      return tooFew(least.count(), places(framework, constitution, least.of()))
          .map(why -> why + ofSeatsHint(framework, constitution, least));
    }
    if (quorum instanceof DifferentAgencies agencies) {
      return agencies(framework, constitution, agencies);
    }
    if (quorum instanceof CappedQuorum capped) {
      return Stream.concat(
          tooFew(capped.count(), places(framework, constitution, Optional.empty())),
          others(framework, constitution, capped));
    }
    if (quorum instanceof ShareOfFilled share) {
      return places(constitution, share.of()) == 0
          ? Stream.of("there are no " + share.of().displayText())
          : Stream.empty();
    }
    if (quorum instanceof CombinedQuorum together) {
      return together.parts().stream().flatMap(part -> reasons(framework, constitution, part));
    }
    return quorum instanceof QuorumNotSet silent
        ? silent.recommended().stream()
            .flatMap(recommended -> reasons(framework, constitution, recommended))
        : Stream.empty();
  }

  /**
   * Checks the number of distinct agencies. Each place in a seat that has no agency can add one.
   */
  private static Stream<String> agencies(
      Framework framework, Constitution constitution, DifferentAgencies quorum) {
    int needed = quorum.count();
    List<Seat> seats =
        constitution.body().seats().stream()
            .filter(Seat::counts)
            .filter(
                seat ->
                    quorum.among().map(kind -> canRepresent(framework, seat, kind)).orElse(true))
            .toList();
    long named = seats.stream().flatMap(seat -> seat.agency().stream()).distinct().count();
    int open = seats.stream().filter(seat -> seat.agency().isEmpty()).mapToInt(Seat::places).sum();
    return needed > named + open
        ? Stream.of(
            "it needs "
                + needed
                + " different agencies, but its members represent "
                + (named + open))
        : Stream.empty();
  }

  /**
   * Checks that there are enough places for members outside the capped group, which cannot make up
   * the shortfall.
   */
  private static Stream<String> others(
      Framework framework, Constitution constitution, CappedQuorum capped) {
    int others =
        places(framework, constitution, Optional.empty())
            - places(framework, constitution, Optional.of(capped.capped()));
    return capped.othersNeeded() > others
        ? Stream.of(
            "it needs "
                + capped.othersNeeded()
                + " other than "
                + capped.capped().label()
                + ", but there are "
                + others
                + " places for them")
        : Stream.empty();
  }

  private static int places(Constitution constitution, SeatClass of) {
    return constitution.body().seats().stream()
        .filter(Seat::counts)
        .filter(seat -> of.includes(seat.tags()))
        .mapToInt(Seat::places)
        .sum();
  }

  private static Stream<String> tooFew(int needed, int places) {
    return needed > places
        ? Stream.of("it needs " + needed + ", but there are " + places + " places")
        : Stream.empty();
  }

  private static int places(
      Framework framework, Constitution constitution, Optional<QuorumParty> party) {
    return constitution.body().seats().stream()
        .filter(Seat::counts)
        .filter(
            seat ->
                party.map(quorumParty -> canRepresent(framework, seat, quorumParty)).orElse(true))
        .mapToInt(Seat::places)
        .sum();
  }

  /**
   * Adds a hint where the author probably wrote {@code of} (counts by agency) for {@code of seats}
   * (counts by seat).
   */
  private static String ofSeatsHint(Framework framework, Constitution constitution, AtLeast least) {
    return least
        .of()
        .filter(party -> party.kind() == QuorumParty.Kind.AGENCY_TAG)
        .map(party -> QuorumParty.seat(party.id(), party.label()))
        .filter(seats -> places(framework, constitution, Optional.of(seats)) >= least.count())
        .map(
            seats -> ". To count members with that shared name, use “of seats: " + seats.id() + "”")
        .orElse("");
  }

  /**
   * Returns whether the seat's holder could belong to the party. A seat with no agency is filled by
   * nomination, so any agency is possible.
   */
  private static boolean canRepresent(Framework framework, Seat seat, QuorumParty party) {
    Optional<Agency> agency =
        seat.agency().flatMap(id -> Optional.ofNullable(framework.agencies().get(id)));
    return switch (party.kind()) {
      case AGENCY -> agency.map(a -> a.id().equals(party.id())).orElse(true);
      case AGENCY_TAG ->
          agency
              .map(a -> a.tags().contains(party.id()))
              .orElseGet(
                  () ->
                      framework.agencies().values().stream()
                          .anyMatch(a -> a.tags().contains(party.id())));
      case SEAT_TAG -> seat.tags().contains(party.id());
      case POST -> seat.posts().isEmpty() || seat.posts().contains(party.id());
    };
  }
}
