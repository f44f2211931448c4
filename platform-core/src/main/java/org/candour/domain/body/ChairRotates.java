package org.candour.domain.body;

import java.time.LocalDate;
import java.time.Period;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Vocabulary;
import org.candour.domain.rule.RuleDescription;
import org.candour.domain.rule.Sentence;

/**
 * A chair rule that rotates the chair among agencies or posts.
 *
 * @param turns the rotation order, starting with the first turn
 * @param period the length of a turn, at least one day
 * @param since the start date of the first turn
 * @param ends whether a turn must end, or only normally does so that the previous holder may
 *     continue with a reason
 * @param passedOver whether a chair with an interest in an item hands over to the next in turn for
 *     that item
 */
public record ChairRotates(
    List<ChairTurn> turns, Period period, LocalDate since, ChairTerm.Ends ends, boolean passedOver)
    implements ChairRule {
  public ChairRotates {
    turns = List.copyOf(turns);
    if (turns.isEmpty() || !since.plus(period).isAfter(since)) {
      throw new IllegalArgumentException("a rotation has turns and a period of at least a day");
    }
  }

  @Override
  public Chair chair(Facts facts, LocalDate day, Register register) {
    return chair(facts, day, register, Set.of());
  }

  @Override
  public Chair chair(Facts facts, LocalDate day, Register register, Set<ChairTurn> aside) {
    List<ChairTurn> inOrder = turnsStartingAt(turnIndexOn(day));
    List<ChairTurn> free =
        inOrder.stream().filter(turn -> !passedOver || !aside.contains(turn)).toList();
    if (free.isEmpty()) {
      return Chair.open(
          Chair.State.NOT_KNOWN, "Every member in the rotation has an interest in this item.");
    }
    ChairTurn current = free.get(0);
    return Chair.of(current, explain(inOrder.get(0), current, register))
        .withMayStay(mayStay(day, current));
  }

  /** Says whose turn it is on a day, without explaining the rotation. */
  public String whoseTurn(LocalDate day, Register register) {
    return "It is "
        + register.possessive(turnsStartingAt(turnIndexOn(day)).get(0))
        + " turn to chair.";
  }

  private String explain(ChairTurn due, ChairTurn current, Register register) {
    String turn =
        "The chair rotates between "
            + (due.post() ? "roles" : "agencies")
            + "; the current turn is "
            + register.possessive(due)
            + ".";
    return due.equals(current)
        ? turn
        : turn
            + " There is an interest in this item, so it passes to "
            + current.name(register)
            + ".";
  }

  /** Returns the holder of the previous turn, if turns do not have a hard end. */
  private Set<ChairTurn> mayStay(LocalDate day, ChairTurn current) {
    int turn = turnIndexOn(day);
    Set<ChairTurn> stay = new LinkedHashSet<>();
    if (ends == ChairTerm.Ends.NORMALLY && turn > 0) {
      stay.add(turns.get((turn - 1) % turns.size()));
    }
    stay.remove(current);
    return stay;
  }

  private List<ChairTurn> turnsStartingAt(int turn) {
    int first = turn % turns.size();
    return Stream.concat(
            turns.subList(first, turns.size()).stream(), turns.subList(0, first).stream())
        .toList();
  }

  private int turnIndexOn(LocalDate day) {
    int turn = 0;
    while (!since.plus(period.multipliedBy(turn + 1)).isAfter(day)) {
      turn++;
    }
    return turn;
  }

  @Override
  public Optional<LocalDate> nextChangeOfPost(LocalDate day) {
    return turns.stream().anyMatch(ChairTurn::post)
        ? Optional.of(since.plus(period.multipliedBy(turnIndexOn(day) + 1)))
        : Optional.empty();
  }

  @Override
  public RuleDescription describe(Register register, Vocabulary vocabulary) {
    List<RuleDescription> ruleDescriptions = new ArrayList<>();
    ruleDescriptions.add(RuleDescription.of("A turn lasts " + ChairTerm.describe(period) + "."));
    ruleDescriptions.add(
        RuleDescription.of("The first turn began on " + Sentence.day(since) + "."));
    ruleDescriptions.add(RuleDescription.of("When a turn ends, " + ends.label() + "."));
    if (passedOver) {
      ruleDescriptions.add(
          RuleDescription.of(
              "If the chair has an interest in an item, the next in the rotation chairs it."));
    }
    return new RuleDescription(
        "The chair rotates in this order: "
            + Sentence.and(turns.stream().map(turn -> turn.nameInSentence(register)).toList())
            + ".",
        ruleDescriptions);
  }
}
