package org.candour.domain.journal;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.domain.criteria.Value;
import org.candour.domain.quorum.vote.Ballot;
import org.candour.domain.quorum.vote.Vote;
import org.candour.domain.tenancy.PersonId;

/**
 * What an entry that raises or escalates a disagreement says. All of it is in the entry's answers,
 * which can be erased and which every release reads.
 *
 * <p>An entry with a proposal has the dissenters' reasons under {@link DecisionEvent#DISSENT},
 * which no question of the step can clash with. Any other entry has them under {@code reason}.
 */
public record Disagreement(Map<String, Value> answers, Optional<Sitting> sitting) {
  /** The answer key for the option that was proposed. */
  public static final String PROPOSED = "proposed-outcome";

  private static final String REASON = "reason";

  public static Optional<Disagreement> in(JournalEvent event) {
    return event instanceof DecisionEvent.DisagreementRaised
            || event instanceof DecisionEvent.DisagreementEscalated
        ? Optional.of(new Disagreement(event.answers(), event.basedOnSitting()))
        : Optional.empty();
  }

  /** Returns the answers to store for these reasons and whatever was proposed. */
  public static Map<String, Value> toAnswers(
      String reasons, Optional<String> option, Map<String, Value> proposed) {
    Map<String, Value> answers = new HashMap<>(proposed);
    option.ifPresent(id -> answers.put(PROPOSED, new Value.Choice(id)));
    answers.put(answers.isEmpty() ? REASON : DecisionEvent.DISSENT, new Value.Text(reasons));
    return answers;
  }

  public boolean hasProposal() {
    return answers.containsKey(DecisionEvent.DISSENT);
  }

  /** Returns the id of the option that was proposed. */
  public Optional<String> option() {
    return Optional.ofNullable(answers.get(PROPOSED))
        .map(Value::open)
        .filter(Value.Choice.class::isInstance)
        .map(value -> ((Value.Choice) value).option());
  }

  /** Returns the answers given with the proposal, by question id. */
  public Map<String, Value> proposedAnswers() {
    Map<String, Value> proposed = new HashMap<>(hasProposal() ? answers : Map.of());
    proposed.remove(PROPOSED);
    proposed.remove(DecisionEvent.DISSENT);
    return proposed;
  }

  public Optional<Value> reasons() {
    return Optional.ofNullable(answers.get(hasProposal() ? DecisionEvent.DISSENT : REASON));
  }

  /** Returns those who voted against; none if no votes were recorded. */
  public List<PersonId> dissenters() {
    return sitting.stream()
        .flatMap(held -> held.votes().stream())
        .filter(vote -> vote.ballot() == Ballot.NO)
        .map(Vote::person)
        .distinct()
        .toList();
  }
}
