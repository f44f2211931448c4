package org.candour.config.part;

import java.time.DayOfWeek;
import java.time.Month;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.body.Mode;
import org.candour.body.Term;
import org.candour.config.defect.Defect.Kind;
import org.candour.config.defect.Defects;
import org.candour.config.tree.Node;
import org.candour.form.FieldKind;
import org.candour.pathway.CriteriaTest.Strength;
import org.candour.pathway.EndorsementOutcome.Effect;
import org.candour.pathway.Silence;
import org.candour.quorum.Capped;
import org.candour.quorum.Remote;
import org.candour.quorum.vote.CastingVote;
import org.candour.quorum.vote.Majority;
import org.candour.rule.Enforcement;
import org.candour.time.Counting;

/** A closed set of keywords in the framework language, each mapped to its value. */
public record WordSet<T>(Map<String, T> meanings, T otherwise) {
  static final WordSet<Enforcement> LEVELS =
      new WordSet<>(Enforcement.INFORM)
          .and("refuse", Enforcement.REFUSE)
          .and("refuse unless a reason is given", Enforcement.REFUSE_UNLESS_REASON)
          .and("warn", Enforcement.WARN)
          .and("remind", Enforcement.REMIND)
          .and("inform", Enforcement.INFORM);

  static final WordSet<FieldKind> KINDS =
      new WordSet<>(FieldKind.YES_NO)
          .and("yes or no", FieldKind.YES_NO)
          .and("date", FieldKind.DAY)
          .and("date and time", FieldKind.MOMENT)
          .and("number", FieldKind.NUMBER)
          .and("short text", FieldKind.TEXT)
          .and("text", FieldKind.NARRATIVE);

  /** The field types allowed outside a repeating group. */
  static final WordSet<FieldKind> ALONE = KINDS.and("chronology", FieldKind.CHRONOLOGY);

  static final WordSet<Strength> STRENGTHS =
      new WordSet<>(Strength.MUST_MEET)
          .and("must meet", Strength.MUST_MEET)
          .and("must weigh", Strength.MUST_WEIGH)
          .and("have regard", Strength.HAVE_REGARD)
          .and("example", Strength.EXAMPLE)
          .and("excludes", Strength.EXCLUDES)
          .and("mandatory", Strength.MANDATORY);

  static final WordSet<Effect> EFFECTS =
      new WordSet<>(Effect.PASSES).and("goes on", Effect.PASSES).and("goes back", Effect.RETURNS);

  static final WordSet<Silence> SILENCE =
      new WordSet<>(Silence.NOT_SET)
          .and("waits", Silence.WAITS)
          .and("agrees", Silence.AGREES)
          .and("refuses", Silence.REFUSES)
          .and("not set", Silence.NOT_SET);

  static final WordSet<Integer> TIMES =
      new WordSet<>(1).and("once", 1).and("twice", 2).and("three times", 3);

  public static final WordSet<Remote> REMOTE =
      new WordSet<>(Remote.COUNTS)
          .and("counts", Remote.COUNTS)
          .and("does not count", Remote.DOES_NOT_COUNT);

  public static final WordSet<Capped.Reading> CAPS =
      new WordSet<>(Capped.Reading.OF_THOSE_NEEDED)
          .and("of those needed", Capped.Reading.OF_THOSE_NEEDED)
          .and("of all present", Capped.Reading.OF_ALL_PRESENT);
  public static final WordSet<Majority.Among> AMONG =
      new WordSet<>(Majority.Among.ELECTORATE)
          .and("of those voting", Majority.Among.VOTING)
          .and("of those present", Majority.Among.PRESENT)
          .and("of the membership", Majority.Among.ELECTORATE);
  public static final WordSet<Boolean> COUNTED =
      new WordSet<>(false).and("weight", true).and("people", false);
  public static final WordSet<CastingVote.How> CASTING =
      new WordSet<>(CastingVote.How.SECOND_VOTE)
          .and("a second vote", CastingVote.How.SECOND_VOTE)
          .and("their own vote", CastingVote.How.OWN_VOTE);
  public static final WordSet<Term.Ends> ENDS =
      new WordSet<>(Term.Ends.HARD)
          .and("always", Term.Ends.HARD)
          .and("normally", Term.Ends.NORMALLY);
  public static final WordSet<Boolean> IF_AWAY =
      new WordSet<>(false).and("nobody else chairs", true);
  public static final WordSet<Counting> COUNTING =
      new WordSet<>(Counting.RECEIPT_IS_DAY_0)
          .and("day 0", Counting.RECEIPT_IS_DAY_0)
          .and("day 1", Counting.RECEIPT_IS_DAY_1);

  public static final WordSet<Mode> HELD =
      new WordSet<>(Mode.IN_ROOM).and("in person", Mode.IN_ROOM).and("online", Mode.REMOTE);
  static final WordSet<Integer> PERIODS =
      new WordSet<>(12)
          .and("month", 1)
          .and("2 months", 2)
          .and("quarter", 3)
          .and("4 months", 4)
          .and("half year", 6)
          .and("year", 12);
  static final WordSet<DayOfWeek> WEEKDAYS =
      new WordSet<>(DayOfWeek.MONDAY)
          .and("Monday", DayOfWeek.MONDAY)
          .and("Tuesday", DayOfWeek.TUESDAY)
          .and("Wednesday", DayOfWeek.WEDNESDAY)
          .and("Thursday", DayOfWeek.THURSDAY)
          .and("Friday", DayOfWeek.FRIDAY)
          .and("Saturday", DayOfWeek.SATURDAY)
          .and("Sunday", DayOfWeek.SUNDAY);

  /**
   * Maps {@code only on} to the excluded days of the week. The empty set means non-working days.
   */
  static final WordSet<Set<DayOfWeek>> ONLY_ON =
      new WordSet<>(Set.<DayOfWeek>of()).and("working days", Set.of());

  static final WordSet<Month> MONTHS =
      new WordSet<>(Month.JANUARY)
          .and("January", Month.JANUARY)
          .and("February", Month.FEBRUARY)
          .and("March", Month.MARCH)
          .and("April", Month.APRIL)
          .and("May", Month.MAY)
          .and("June", Month.JUNE)
          .and("July", Month.JULY)
          .and("August", Month.AUGUST)
          .and("September", Month.SEPTEMBER)
          .and("October", Month.OCTOBER)
          .and("November", Month.NOVEMBER)
          .and("December", Month.DECEMBER);
  public static final WordSet<String> HOLIDAYS =
      new WordSet<>("england-and-wales")
          .and("england-and-wales", "england-and-wales")
          .and("scotland", "scotland")
          .and("northern-ireland", "northern-ireland");

  private WordSet(T otherwise) {
    this(Map.of(), otherwise);
  }

  private WordSet<T> and(String word, T meaning) {
    Map<String, T> more = new LinkedHashMap<>(meanings);
    more.put(word, meaning);
    return new WordSet<>(more, otherwise);
  }

  /**
   * Returns a keyword's value, or the default if it is absent. An unknown keyword is reported as an
   * error.
   */
  public T of(Optional<Node.Text> text, Defects defects) {
    return text.map(t -> of(t, defects)).orElse(otherwise);
  }

  private T of(Node.Text text, Defects defects) {
    T meaning = meanings.get(text.text());
    if (meaning == null) {
      defects.add(
          text.place(),
          Kind.NOT_ONE_OF,
          text.text(),
          String.join(", ", meanings.keySet()),
          defects.nearest(text.text(), meanings.keySet()));
      return otherwise;
    }
    return meaning;
  }
}
