package org.candour.body;

import java.time.LocalDate;
import java.time.Period;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.criteria.Facts;
import org.candour.criteria.Vocabulary;
import org.candour.rule.Saying;
import org.candour.rule.Sentence;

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
    List<ChairTurn> turns, Period period, LocalDate since, Term.Ends ends, boolean passedOver)
    implements ChairRule {
  public ChairRotates {
    turns = List.copyOf(turns);
    if (turns.isEmpty() || !since.plus(period).isAfter(since)) {
      throw new IllegalArgumentException("a rotation has turns and a period of at least a day");
    }
  }

  /** Creates a rotation among agencies in which each turn has a hard end. */
  public ChairRotates(List<String> agencies, Period period, LocalDate since) {
    this(agencies.stream().map(ChairTurn::ofAgency).toList(), period, since, Term.Ends.HARD, false);
  }

  @Override
  public Chair chair(Facts facts, LocalDate day, Register register) {
    return chair(facts, day, register, Set.of());
  }

  @Override
  public Chair chair(Facts facts, LocalDate day, Register register, Set<ChairTurn> aside) {
    List<ChairTurn> inOrder = from(turn(day));
    List<ChairTurn> free =
        inOrder.stream().filter(turn -> !passedOver || !aside.contains(turn)).toList();
    if (free.isEmpty()) {
      return Chair.open(
          Chair.State.NOT_KNOWN, "Everybody whose turn it could be has an interest in this item.");
    }
    ChairTurn mine = free.get(0);
    return Chair.of(mine, says(inOrder.get(0), mine, register)).staying(stay(day, mine));
  }

  private String says(ChairTurn due, ChairTurn mine, Register register) {
    String turn =
        "The chair passes round the "
            + (due.post() ? "posts" : "agencies")
            + "; this turn is "
            + register.possessive(due)
            + ".";
    return due.equals(mine)
        ? turn
        : turn + " There is an interest in this item, so it passes to " + mine.name(register) + ".";
  }

  /** Returns the holder of the previous turn, if turns do not have a hard end. */
  private Set<ChairTurn> stay(LocalDate day, ChairTurn mine) {
    int turn = turn(day);
    Set<ChairTurn> stay = new LinkedHashSet<>();
    if (ends == Term.Ends.NORMALLY && turn > 0) {
      stay.add(turns.get((turn - 1) % turns.size()));
    }
    stay.remove(mine);
    return stay;
  }

  private List<ChairTurn> from(int turn) {
    int first = turn % turns.size();
    return Stream.concat(
            turns.subList(first, turns.size()).stream(), turns.subList(0, first).stream())
        .toList();
  }

  private int turn(LocalDate day) {
    int turn = 0;
    while (!since.plus(period.multipliedBy(turn + 1)).isAfter(day)) {
      turn++;
    }
    return turn;
  }

  @Override
  public Optional<String> post(Facts facts) {
    return Optional.empty();
  }

  @Override
  public Saying saying(Register register, Vocabulary words) {
    List<Saying> said = new ArrayList<>();
    said.add(Saying.of("A turn lasts " + Term.words(period) + "."));
    said.add(Saying.of("The first turn began on " + Sentence.day(since) + "."));
    said.add(Saying.of("When a turn ends, " + ends.words() + "."));
    if (passedOver) {
      said.add(
          Saying.of(
              "Whoever has an interest in an item gives the chair to the next in turn for it."));
    }
    return new Saying(
        "The chair passes round in this order: "
            + Sentence.and(turns.stream().map(turn -> turn.said(register)).toList())
            + ".",
        said);
  }
}
