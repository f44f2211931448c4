package org.candour.config.parser;

import java.time.DayOfWeek;
import java.time.Month;
import java.time.format.TextStyle;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.candour.config.error.ErrorCollector;
import org.candour.config.error.FrameworkError.Kind;
import org.candour.config.yaml.YamlNode;
import org.candour.domain.body.ChairTerm;
import org.candour.domain.body.MeetingMode;
import org.candour.domain.criteria.Meaning;
import org.candour.domain.criteria.RecordFigure;
import org.candour.domain.criteria.StatutoryReview;
import org.candour.domain.form.FieldKind;
import org.candour.domain.form.Prefill;
import org.candour.domain.form.Replacement;
import org.candour.domain.pathway.EndorsementOutcome.Effect;
import org.candour.domain.pathway.NoResponseRule;
import org.candour.domain.pathway.ReleaseKind;
import org.candour.domain.pathway.ReportTemplate;
import org.candour.domain.pathway.WeightedCriterion.Strength;
import org.candour.domain.quorum.CappedQuorum;
import org.candour.domain.quorum.RemoteAttendanceRule;
import org.candour.domain.quorum.vote.CastingVote;
import org.candour.domain.quorum.vote.Majority;
import org.candour.domain.rule.Enforcement;
import org.candour.domain.time.CountingConvention;

/** A closed set of keywords in the framework language, each mapped to its value. */
public record KeywordSet<T>(Map<String, T> meanings, T otherwise) {
  static final KeywordSet<Enforcement> LEVELS =
      new KeywordSet<>(Enforcement.INFORM)
          .and("refuse", Enforcement.REFUSE)
          .and("refuse unless a reason is given", Enforcement.REFUSE_UNLESS_REASON)
          .and("warn", Enforcement.WARN)
          .and("remind", Enforcement.REMIND)
          .and("inform", Enforcement.INFORM);

  static final KeywordSet<FieldKind> KINDS =
      new KeywordSet<>(FieldKind.YES_NO)
          .and("yes or no", FieldKind.YES_NO)
          .and("web address", FieldKind.WEB_ADDRESS)
          .and("date", FieldKind.DAY)
          .and("date and time", FieldKind.MOMENT)
          .and("number", FieldKind.NUMBER)
          .and("money", FieldKind.MONEY)
          .and("person", FieldKind.PERSON)
          .and("short text", FieldKind.TEXT)
          .and("text", FieldKind.NARRATIVE);

  /** The field types allowed outside a repeating group. */
  public static final KeywordSet<FieldKind> STANDALONE_KINDS =
      KINDS
          .and("chronology", FieldKind.CHRONOLOGY)
          .and("cases", FieldKind.CASES)
          .and("document", FieldKind.DOCUMENT);

  /** A meeting is published from its agenda, not by a duty. */
  static final KeywordSet<ReleaseKind> RELEASE_KINDS =
      new KeywordSet<>(ReleaseKind.REVIEW)
          .and("review", ReleaseKind.REVIEW)
          .and("bulletin", ReleaseKind.BULLETIN)
          .and("annual report", ReleaseKind.ANNUAL_REPORT)
          .and("guidance", ReleaseKind.GUIDANCE);

  static final KeywordSet<Strength> STRENGTHS =
      new KeywordSet<>(Strength.MUST_MEET)
          .and("must meet", Strength.MUST_MEET)
          .and("must weigh", Strength.MUST_WEIGH)
          .and("have regard", Strength.HAVE_REGARD)
          .and("example", Strength.EXAMPLE)
          .and("excludes", Strength.EXCLUDES)
          .and("mandatory", Strength.MANDATORY);

  static final KeywordSet<Effect> EFFECTS =
      new KeywordSet<>(Effect.PASSES)
          .and("goes on", Effect.PASSES)
          .and("goes back", Effect.RETURNS);

  static final KeywordSet<NoResponseRule> SILENCE =
      new KeywordSet<>(NoResponseRule.NOT_SET)
          .and("waits", NoResponseRule.WAITS)
          .and("agrees", NoResponseRule.AGREES)
          .and("refuses", NoResponseRule.REFUSES)
          .and("not set", NoResponseRule.NOT_SET);

  static final KeywordSet<ReportTemplate.Listing> REPORT_LISTINGS =
      ofEnum(ReportTemplate.Listing.CASE_DETAILS, ReportTemplate.Listing::keyword);

  static final KeywordSet<RecordFigure> FIGURES =
      ofEnum(RecordFigure.OPEN_ACTIONS, RecordFigure::keyword);

  static final KeywordSet<Optional<Prefill>> PREFILLS =
      optional(List.of(Prefill.values()), Prefill::keyword);

  static final KeywordSet<Optional<Meaning>> MEANINGS =
      optional(Meaning.declarable(), Meaning::keyword);

  static final KeywordSet<Optional<Replacement>> REPLACEMENTS =
      optional(List.of(Replacement.values()), Replacement::keyword);
  static final KeywordSet<Integer> TIMES =
      new KeywordSet<>(1).and("once", 1).and("twice", 2).and("three times", 3);

  static final KeywordSet<StatutoryReview> STATUTORY_REVIEWS =
      ofEnum(StatutoryReview.OTHER, StatutoryReview::keyword);
  public static final KeywordSet<RemoteAttendanceRule> REMOTE =
      new KeywordSet<>(RemoteAttendanceRule.COUNTS)
          .and("counts", RemoteAttendanceRule.COUNTS)
          .and("does not count", RemoteAttendanceRule.DOES_NOT_COUNT);

  public static final KeywordSet<CappedQuorum.Reading> CAPS =
      new KeywordSet<>(CappedQuorum.Reading.OF_THOSE_NEEDED)
          .and("of those needed", CappedQuorum.Reading.OF_THOSE_NEEDED)
          .and("of all present", CappedQuorum.Reading.OF_ALL_PRESENT);
  public static final KeywordSet<Majority.Among> AMONG =
      new KeywordSet<>(Majority.Among.ELECTORATE)
          .and("of those voting", Majority.Among.VOTING)
          .and("of those present", Majority.Among.PRESENT)
          .and("of the membership", Majority.Among.ELECTORATE);
  public static final KeywordSet<Boolean> COUNTED =
      new KeywordSet<>(false).and("weight", true).and("people", false);
  public static final KeywordSet<CastingVote.How> CASTING =
      new KeywordSet<>(CastingVote.How.SECOND_VOTE)
          .and("a second vote", CastingVote.How.SECOND_VOTE)
          .and("their own vote", CastingVote.How.OWN_VOTE);
  public static final KeywordSet<ChairTerm.Ends> ENDS =
      new KeywordSet<>(ChairTerm.Ends.HARD)
          .and("always", ChairTerm.Ends.HARD)
          .and("normally", ChairTerm.Ends.NORMALLY);
  public static final KeywordSet<Boolean> IF_AWAY =
      new KeywordSet<>(false).and("nobody else chairs", true);
  public static final KeywordSet<CountingConvention> COUNTING =
      new KeywordSet<>(CountingConvention.RECEIPT_IS_DAY_0)
          .and("day 0", CountingConvention.RECEIPT_IS_DAY_0)
          .and("day 1", CountingConvention.RECEIPT_IS_DAY_1);

  public static final KeywordSet<MeetingMode> HELD =
      new KeywordSet<>(MeetingMode.IN_ROOM)
          .and("in person", MeetingMode.IN_ROOM)
          .and("online", MeetingMode.REMOTE);
  static final KeywordSet<Integer> PERIODS =
      new KeywordSet<>(12)
          .and("month", 1)
          .and("2 months", 2)
          .and("quarter", 3)
          .and("4 months", 4)
          .and("half year", 6)
          .and("year", 12);
  static final KeywordSet<DayOfWeek> WEEKDAYS =
      ofEnum(DayOfWeek.MONDAY, day -> day.getDisplayName(TextStyle.FULL, Locale.UK));

  /**
   * Maps {@code only on} to the excluded days of the week. The empty set means non-working days.
   */
  static final KeywordSet<Set<DayOfWeek>> ONLY_ON =
      new KeywordSet<>(Set.<DayOfWeek>of()).and("working days", Set.of());

  static final KeywordSet<Month> MONTHS =
      ofEnum(Month.JANUARY, month -> month.getDisplayName(TextStyle.FULL, Locale.UK));
  public static final KeywordSet<String> HOLIDAYS =
      new KeywordSet<>("england-and-wales")
          .and("england-and-wales", "england-and-wales")
          .and("scotland", "scotland")
          .and("northern-ireland", "northern-ireland");

  public KeywordSet(T otherwise) {
    this(Map.of(), otherwise);
  }

  public static <E extends Enum<E>> KeywordSet<E> ofEnum(E otherwise, Function<E, String> keyword) {
    Map<String, E> all = new LinkedHashMap<>();
    EnumSet.allOf(otherwise.getDeclaringClass())
        .forEach(value -> all.put(keyword.apply(value), value));
    return new KeywordSet<>(all, otherwise);
  }

  private static <E> KeywordSet<Optional<E>> optional(
      Iterable<E> values, Function<E, String> keyword) {
    Map<String, Optional<E>> all = new LinkedHashMap<>();
    values.forEach(value -> all.put(keyword.apply(value), Optional.of(value)));
    return new KeywordSet<>(all, Optional.empty());
  }

  public KeywordSet<T> and(String word, T meaning) {
    Map<String, T> more = new LinkedHashMap<>(meanings);
    more.put(word, meaning);
    return new KeywordSet<>(more, otherwise);
  }

  /**
   * Returns a keyword's value, or the default if it is absent. An unknown keyword is reported as an
   * error.
   */
  public T of(Optional<YamlNode.Text> text, ErrorCollector errors) {
    return text.map(t -> of(t, errors)).orElse(otherwise);
  }

  private T of(YamlNode.Text text, ErrorCollector errors) {
    T meaning = meanings.get(text.text());
    if (meaning == null) {
      errors.add(
          text.location(),
          Kind.NOT_ONE_OF,
          text.text(),
          String.join(", ", meanings.keySet()),
          errors.nearest(text.text(), meanings.keySet()));
      return otherwise;
    }
    return meaning;
  }
}
