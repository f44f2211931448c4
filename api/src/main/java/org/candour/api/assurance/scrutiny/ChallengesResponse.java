package org.candour.api.assurance.scrutiny;

import java.util.List;
import java.util.Optional;
import org.candour.api.common.json.JsonResponse;
import org.candour.domain.pathway.Step;
import org.candour.engine.challenges.Challenge;
import org.candour.engine.challenges.VisibleChallenge;

/** The challenges in a case that the caller may read, oldest first. */
public record ChallengesResponse(List<Item> challenges) implements JsonResponse {
  /** One challenge, identified by the sequence number of its entry. */
  public record Item(
      long place,
      Optional<String> review,
      List<String> steps,
      Optional<String> section,
      String text,
      Optional<String> answer,
      boolean open,
      boolean canAnswer,
      boolean blocks,
      boolean fromNationalPanel,
      boolean canDecideAgain,
      boolean decidedAgain) {
    static Item of(VisibleChallenge visible) {
      Challenge challenge = visible.challenge();
      Optional<Challenge.Target> target = challenge.target();
      return new Item(
          challenge.sequence(),
          target.map(subject -> subject.review().review()),
          target.stream().flatMap(subject -> subject.steps().stream()).map(Step::id).toList(),
          target.flatMap(Challenge.Target::section),
          challenge.text(),
          challenge.answerText(),
          challenge.isOpen(),
          visible.canAnswer(),
          challenge.isOpen() && !challenge.isDisagreement(),
          challenge.isFromPanel(),
          visible.canDecideAgain(),
          challenge.isDecidedAgain());
    }
  }
}
