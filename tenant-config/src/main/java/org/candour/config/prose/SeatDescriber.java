package org.candour.config.prose;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.candour.domain.body.Register;
import org.candour.domain.body.Seat;
import org.candour.domain.rule.RuleDescription;
import org.candour.domain.rule.Sentence;

/**
 * Describes one seat of a body: who may fill it, when it exists and how it differs from the
 * default.
 */
record SeatDescriber(FrameworkDisplayNames displayNames, Seat seat) {
  /** The description of a seat's default properties. */
  static final String USUAL =
      "is held by one person, has no deputy, counts towards the quorum and has a vote";

  RuleDescription describe() {
    return new ConditionDescriber(displayNames, seat.onlyWhen())
        .appendTo(seat.name() + ": " + String.join("; ", parts()));
  }

  private List<String> parts() {
    List<String> parts = new ArrayList<>();
    parts.add(describeHolder());
    if (seat.places() > 1) {
      parts.add(seat.places() + " places");
    }
    if (seat.deputyAllowed()) {
      parts.add("can send a deputy");
    }
    if (seat.deputyNamed()) {
      parts.add("must have a named deputy");
    }
    if (!seat.counts()) {
      parts.add("does not count towards the quorum");
    }
    if (!seat.votes()) {
      parts.add("has no vote");
    }
    if (!seat.tags().isEmpty()) {
      parts.add(
          "included in: "
              + Sentence.and(seat.tags().stream().map(displayNames::tag).sorted().toList()));
    }
    return parts;
  }

  private String describeHolder() {
    List<String> posts =
        seat.posts().stream().map(post -> "the " + displayNames.register().postName(post)).toList();
    Optional<String> agency = seat.agency().map(displayNames.register()::agencyName);
    if (posts.isEmpty()) {
      return agency.map(agencyName -> "nominated by " + agencyName).orElse("a named person");
    }
    return Sentence.or(posts)
        + agency
            .filter(
                agencyName ->
                    !posts.stream().allMatch(post -> Register.mentionsAgency(post, agencyName)))
            .map(agencyName -> " (" + agencyName + ")")
            .orElse("");
  }
}
