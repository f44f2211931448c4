package org.candour.config.parser;

import java.time.DayOfWeek;
import java.time.Month;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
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

  static final KeywordSet<ReportTemplate.Listing> REPORT_LISTINGS = reportListings();

  static final KeywordSet<RecordFigure> FIGURES = figures();

  static final KeywordSet<Optional<Prefill>> PREFILLS = prefills();

  static final KeywordSet<Optional<Meaning>> MEANINGS = declarableMeanings();

  static final KeywordSet<Optional<Replacement>> REPLACEMENTS =
      new KeywordSet<>(Optional.<Replacement>empty())
          .and(Replacement.RECORD.keyword(), Optional.of(Replacement.RECORD))
          .and(Replacement.REPORT.keyword(), Optional.of(Replacement.REPORT))
          .and(Replacement.GUIDANCE.keyword(), Optional.of(Replacement.GUIDANCE));
  static final KeywordSet<Integer> TIMES =
      new KeywordSet<>(1).and("once", 1).and("twice", 2).and("three times", 3);

  static final KeywordSet<StatutoryReview> STATUTORY_REVIEWS = statutoryReviews();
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
      new KeywordSet<>(DayOfWeek.MONDAY)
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
  static final KeywordSet<Set<DayOfWeek>> ONLY_ON =
      new KeywordSet<>(Set.<DayOfWeek>of()).and("working days", Set.of());

  static final KeywordSet<Month> MONTHS =
      new KeywordSet<>(Month.JANUARY)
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
  public static final KeywordSet<String> HOLIDAYS =
      new KeywordSet<>("england-and-wales")
          .and("england-and-wales", "england-and-wales")
          .and("scotland", "scotland")
          .and("northern-ireland", "northern-ireland");

  public KeywordSet(T otherwise) {
    this(Map.of(), otherwise);
  }

  private static KeywordSet<ReportTemplate.Listing> reportListings() {
    KeywordSet<ReportTemplate.Listing> all = new KeywordSet<>(ReportTemplate.Listing.CASE_DETAILS);
    for (ReportTemplate.Listing listing : ReportTemplate.Listing.values()) {
      all = all.and(listing.keyword(), listing);
    }
    return all;
  }

  private static KeywordSet<RecordFigure> figures() {
    KeywordSet<RecordFigure> all = new KeywordSet<>(RecordFigure.OPEN_ACTIONS);
    for (RecordFigure figure : RecordFigure.values()) {
      all = all.and(figure.keyword(), figure);
    }
    return all;
  }

  private static KeywordSet<Optional<Prefill>> prefills() {
    KeywordSet<Optional<Prefill>> all = new KeywordSet<>(Optional.empty());
    for (Prefill prefill : Prefill.values()) {
      all = all.and(prefill.keyword(), Optional.of(prefill));
    }
    return all;
  }

  private static KeywordSet<Optional<Meaning>> declarableMeanings() {
    KeywordSet<Optional<Meaning>> all = new KeywordSet<>(Optional.empty());
    for (Meaning meaning : Meaning.declarable()) {
      all = all.and(meaning.keyword(), Optional.of(meaning));
    }
    return all;
  }

  private static KeywordSet<StatutoryReview> statutoryReviews() {
    KeywordSet<StatutoryReview> all = new KeywordSet<>(StatutoryReview.OTHER);
    for (StatutoryReview kind : StatutoryReview.values()) {
      all = all.and(kind.keyword(), kind);
    }
    return all;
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
