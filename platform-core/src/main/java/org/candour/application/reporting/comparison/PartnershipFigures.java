package org.candour.application.reporting.comparison;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.common.request.Caller;
import org.candour.application.reporting.exceptions.ExceptionCounts;
import org.candour.application.reporting.exceptions.ExceptionLine;
import org.candour.application.reporting.exceptions.ExceptionList;
import org.candour.application.reporting.figures.CountedRow;
import org.candour.application.reporting.figures.Figures;
import org.candour.application.reporting.figures.Measure;
import org.candour.application.reporting.figures.PolicyWords;
import org.candour.application.reporting.summary.PastReviewSummariser;
import org.candour.application.reporting.summary.ReviewSummaries;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.rule.Sentence;
import org.candour.engine.scrutiny.ReviewFigures.Stage;
import org.candour.engine.summary.ExceptionItem;
import org.candour.engine.summary.ReviewConcepts;
import org.candour.engine.summary.ReviewSummary;

/**
 * One partnership's {@link Figures} in a comparison, with what the reader may see of their rows.
 *
 * @param blind whether outcomes are hidden, because the reader is auditing decisions blind
 * @param pastDate the full reviews that were under way at the end, and had missed their date
 */
public record PartnershipFigures(
    Caller caller,
    Figures figures,
    ReviewSummaries summaries,
    boolean blind,
    Set<ReviewSummary> pastDate) {

  static final String HIDDEN = "Hidden";

  /** The partnership's own time limit, with its unit in the plural. */
  public record Limit(int length, String unit) {}

  public String partnership() {
    return caller.user().partnership().value();
  }

  public String name() {
    return caller.framework().name();
  }

  /** Drops the words that every partnership's name has, to fit beside a bar. */
  String shortName() {
    return shortName(name());
  }

  public static String shortName(String name) {
    return name.replaceFirst("(?<=\\S) (Safeguarding|Partnership)\\b.*", "");
  }

  public PartnershipFigures only(Predicate<ReviewSummary> wanted) {
    return new PartnershipFigures(caller, figures.only(wanted), summaries, blind, pastDate);
  }

  public PartnershipFigures ofType(String concept) {
    return only(review -> concept.equals(Comparison.ALL_TYPES) || review.concept().equals(concept));
  }

  /**
   * Like {@link #ofType}, with the types that decide on such a review: see {@link
   * ReviewCategories}.
   */
  PartnershipFigures inCategory(String category) {
    List<String> types =
        ReviewCategories.typesIn(caller.framework(), category).stream()
            .map(ReviewType::id)
            .toList();
    // A plan that was imported into a case has its reference, but not its decision.
    Set<String> cases =
        figures.records().stream()
            .filter(review -> ledTo(review, category))
            .map(ReviewSummary::reference)
            .collect(Collectors.toSet());
    return category.equals(Comparison.ALL_TYPES)
        ? this
        : only(
            review ->
                review.concept().equals(category)
                    || types.contains(review.type())
                    || ledTo(review, category)
                    || (review.kind() == ReviewSummary.Kind.IMPORTED_PLAN
                        && cases.contains(review.reference())));
  }

  /** Selecting by outcome would reveal it to a reader who is auditing blind. */
  private boolean ledTo(ReviewSummary review, String category) {
    return !blind
        && review.decision().stream()
            .flatMap(made -> ReviewCategories.ofOutcome(made.concepts()))
            .anyMatch(category::equals);
  }

  /** Whether it carries out reviews in a category, or once did. */
  boolean takesPartIn(String category) {
    return category.equals(Comparison.ALL_TYPES)
        || !figures.records().isEmpty()
        || caller.framework().caseTypes().stream()
            .flatMap(ReviewCategories::possibleFor)
            .anyMatch(category::equals);
  }

  /** Returns the figures of each type that has a review, in alphabetical order. */
  public Map<String, PartnershipFigures> byType() {
    Map<String, PartnershipFigures> types = new TreeMap<>();
    figures
        .reviewsAndWaiting()
        .forEach(review -> types.computeIfAbsent(review.concept(), this::ofType));
    return types;
  }

  /** A chair who audits sees the figures, but not the partnership's other scrutiny pages. */
  public boolean canOpenScrutinyPages() {
    return caller.scrutineer() || caller.inBusinessUnit();
  }

  public boolean shows(Measure measure) {
    return !(blind && measure.revealsOutcome());
  }

  /** Returns nothing for a measure that is hidden: ask {@link #shows} before printing a zero. */
  public List<CountedRow> rows(Measure measure) {
    return shows(measure) ? figures.rows(measure) : List.of();
  }

  public int count(Measure measure) {
    return rows(measure).size();
  }

  long fullReviewsPastDate() {
    return rows(Measure.REVIEWS_UNDER_WAY).stream()
        .filter(row -> pastDate.contains(row.review()))
        .count();
  }

  public String text(Measure measure) {
    return shows(measure) ? Integer.toString(count(measure)) : HIDDEN;
  }

  /**
   * Whether the reader may see that a review is counted. A scrutineer sees this of any live case in
   * which they have no conflict.
   */
  public boolean canList(ReviewSummary review) {
    return summaries.canSee(review)
        || (caller.scrutineer()
            && review.isInCase()
            && summaries.access(review) != ReviewSummaries.Access.CONFLICT);
  }

  /** Returns the counted rows that the reader may see, latest first. */
  public List<CountedRow> listed(Measure measure) {
    return rows(measure).stream()
        .filter(row -> canList(row.review()))
        .sorted(Comparator.comparing(CountedRow::day).reversed())
        .toList();
  }

  /** Returns empty while the reader is auditing blind, because exceptions reveal outcomes. */
  public Optional<ExceptionCounts> exceptions() {
    return blind ? Optional.empty() : Optional.of(ExceptionCounts.of(figures, caller.framework()));
  }

  /** Returns the reviews with a kind of exception that the reader may see, latest first. */
  public List<ExceptionList.Row> listed(ExceptionItem.Kind kind) {
    return figures.reviews().stream()
        .filter(review -> !blind && canList(review))
        .map(review -> withExceptions(review, kind))
        .filter(row -> !row.lines().isEmpty())
        .sorted(
            Comparator.comparing((ExceptionList.Row row) -> row.lines().get(0).item().arose())
                .reversed())
        .toList();
  }

  private ExceptionList.Row withExceptions(ReviewSummary review, ExceptionItem.Kind kind) {
    return new ExceptionList.Row(
        summaries.nameOf(review) + review.originNote(),
        referenceOf(review),
        Optional.of(review.path())
            .filter(any -> review.imported() ? caller.canReadHistory() : summaries.canOpen(review)),
        ExceptionCounts.arising(review, figures.period())
            .filter(item -> item.kind() == kind)
            .map(item -> ExceptionLine.of(item, caller.framework()))
            .toList());
  }

  public String referenceOf(ReviewSummary review) {
    return (review.imported() ? summaries.forDisplay(review) : review).reference();
  }

  /**
   * Counts the decisions by what they count as in every partnership, which is empty text if they
   * are unclassified.
   */
  public Map<String, Long> outcomes() {
    return blind
        ? Map.of()
        : rows(Measure.DECISIONS).stream()
            .flatMap(row -> row.review().decision().stream())
            .collect(
                Collectors.groupingBy(
                    decision -> category(decision.concepts()),
                    TreeMap::new,
                    Collectors.counting()));
  }

  /** Returns every category that a type's decisions have or could have. */
  public Set<String> categories(String concept) {
    Set<String> categories = new TreeSet<>(outcomes().keySet());
    caller.framework().caseTypes().stream()
        .filter(type -> type.concept().equals(concept))
        .flatMap(type -> PastReviewSummariser.outcomes(type).stream())
        .forEach(option -> categories.add(category(option.concepts())));
    return categories;
  }

  private static String category(Set<String> concepts) {
    return concepts.stream()
        .filter(concept -> !concept.equals(ReviewConcepts.JOINT))
        .min(Comparator.naturalOrder())
        .orElse("");
  }

  /** Returns the rows behind one of the {@link #outcomes}. */
  public List<CountedRow> decidedAs(String outcome) {
    return blind
        ? List.of()
        : CountedRow.matching(
            rows(Measure.DECISIONS),
            row ->
                row.review().decision().stream()
                    .anyMatch(made -> category(made.concepts()).equals(outcome)));
  }

  public static String outcomeLabel(String category) {
    return category.isEmpty()
        ? "Other or not recorded"
        : Sentence.capitalise(category.replace('-', ' '));
  }

  /** An imported decision without a date is not timed. */
  public Elapsed toDecision() {
    return Elapsed.of(
        CountedRow.matching(rows(Measure.DECISIONS), row -> row.review().decided().isPresent()));
  }

  public Elapsed toStage(Stage stage) {
    return new Elapsed(
        rows(Measure.REFERRALS).stream()
            .flatMap(row -> row.review().conduct().stream())
            .flatMap(conduct -> Stream.ofNullable(conduct.days().get(stage)))
            .toList());
  }

  /**
   * Returns the figures of each type of review that was decided, timed or overdue, by the policy's
   * name for it. Types that share a concept may still have different limits.
   */
  Map<String, PartnershipFigures> byTypeName() {
    Map<String, PartnershipFigures> types = new TreeMap<>();
    timed()
        .map(row -> row.review().typeName())
        .distinct()
        .forEach(name -> types.put(name, only(review -> review.typeName().equals(name))));
    return types;
  }

  private Stream<CountedRow> timed() {
    return Stream.of(words().measured(), words().overdue(), rows(Measure.DECISIONS))
        .flatMap(List::stream);
  }

  /** Whether any review that was decided, timed or overdue has a time limit. */
  boolean hasLimit() {
    return timed().anyMatch(row -> row.review().limit().isPresent());
  }

  /** Returns the board's measure for each type that met or missed a time limit. */
  List<PolicyWords.Share> timeliness() {
    return words().timeliness();
  }

  PolicyWords words() {
    return new PolicyWords(figures);
  }

  /** Returns the commonest limit, since a single review may have had an extension. */
  public Optional<Limit> limit() {
    return Stream.concat(rows(Measure.REFERRALS).stream(), timed())
        .flatMap(row -> row.review().limit().stream())
        .map(
            limit ->
                new Limit(
                    limit.length(),
                    limit
                        .unit()
                        .name()
                        .toLowerCase(Locale.ROOT)
                        .replace('_', ' ')
                        .replaceFirst("s?$", "s")))
        .collect(Collectors.groupingBy(limit -> limit, LinkedHashMap::new, Collectors.counting()))
        .entrySet()
        .stream()
        .max(Map.Entry.comparingByValue())
        .map(Map.Entry::getKey);
  }
}
