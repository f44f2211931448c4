package org.candour.application.reporting.figures;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.domain.rule.Plural;
import org.candour.domain.rule.Sentence;
import org.candour.domain.time.LondonTime;
import org.candour.engine.progress.FirstLimit;
import org.candour.engine.summary.ReviewConcepts;
import org.candour.engine.summary.ReviewSummary;

/** States a period's figures with the policy's own names and limits, for every page and paper. */
public record PolicyWords(Figures figures) {
  private static final String REFERRAL = "referral";
  private static final String REVIEW = "review";
  private static final Pattern NAME_OF_REVIEW =
      Pattern.compile("(?i)((?!(an?|the|to) )[\\p{L}-]+ )+review");

  /** A name that ends with a qualifier, such as "Case Review (adult)". */
  private static final Pattern QUALIFIED_NAME = Pattern.compile("(.+) \\(([\\p{L} -]+)\\)");

  /**
   * How many reviews of one type met their first time limit.
   *
   * @param type the name of that type
   * @param caption such as "rapid reviews reached the national Panel within 15 working days"
   */
  public record Share(String type, int onTime, int total, String caption) {
    /** Such as "9 of 12". */
    public String figure() {
      return onTime + " of " + total;
    }

    /**
     * Returns the figure and its caption, without a full stop. One review is not given as a share.
     */
    public String sentence() {
      if (total != 1) {
        return figure() + " " + caption;
      }
      return "The only " + (onTime == 1 ? caption : denied(caption));
    }

    private static String denied(String caption) {
      return caption
          .replaceFirst(" was (?=considered |completed )", " was not ")
          .replace(" reached the national Panel ", " did not reach the national Panel ");
    }
  }

  /** Such as "We held 11 rapid reviews", without a full stop. It counts the period's decisions. */
  public String held() {
    Map<String, List<CountedRow>> byNoun =
        grouped(figures.rows(Measure.DECISIONS), PolicyWords::nounOf);
    List<String> clauses = new ArrayList<>();
    List<CountedRow> rapid = byNoun.remove(ReviewConcepts.ALWAYS_HELD);
    if (rapid != null) {
      clauses.add("held " + Plural.count(rapid.size(), ReviewConcepts.ALWAYS_HELD));
    }
    if (!byNoun.isEmpty()) {
      clauses.add(
          "considered " + Sentence.and(byNoun.values().stream().map(PolicyWords::count).toList()));
    }
    return clauses.isEmpty() ? "We considered no referrals" : "We " + Sentence.and(clauses);
  }

  /** Such as "led to a statutory review", of the {@link #statutory} ones. */
  public String ledTo() {
    boolean allRequired =
        statutory().stream()
            .allMatch(
                row ->
                    row.review().decision().orElseThrow().concepts().contains("statutory-review"));
    String noun =
        common(statutory(), PolicyWords::fullReviewOf)
            .filter(name -> !name.equals(REVIEW))
            .orElse(allRequired ? "statutory review" : "statutory or discretionary review");
    return "led to " + (noun.matches("(?i)[aeio].*") ? "an " : "a ") + noun;
  }

  /** Returns the period's decisions to hold a statutory review. */
  public List<CountedRow> statutory() {
    return CountedRow.matching(
        figures.rows(Measure.DECISIONS),
        row ->
            !Collections.disjoint(
                row.review().decision().orElseThrow().concepts(),
                ReviewConcepts.STATUTORY_OUTCOMES));
  }

  /** Such as "2 Safeguarding Adult Reviews", or "3 reviews" if they are of several kinds. */
  public static String countFullReviews(List<CountedRow> rows) {
    return Plural.count(rows.size(), common(rows, PolicyWords::fullReviewOf).orElse(REVIEW));
  }

  /** Names in the plural the kind of some reviews that are held under a statute. */
  public static String kindOfStatutory(List<CountedRow> rows) {
    return common(rows, PolicyWords::fullReviewOf)
            .filter(name -> !name.equals(REVIEW))
            .orElse("statutory or discretionary review")
        + "s";
  }

  /**
   * Says which of some full reviews are not statutory, without a full stop, since a section's
   * heading may name only the statutory kind. It is empty if they all are.
   */
  public Optional<String> nonStatutory(List<CountedRow> rows) {
    List<CountedRow> others =
        CountedRow.matching(rows, row -> FullReviews.isNonStatutory(row.review()));
    if (others.isEmpty()) {
      return Optional.empty();
    }
    Map<String, List<CountedRow>> byName = grouped(others, figures.fullReviews()::name);
    List<String> names = new ArrayList<>();
    byName.forEach(
        (name, named) ->
            names.add("“" + name + "”" + (byName.size() > 1 ? " (" + named.size() + ")" : "")));
    int statutory = rows.size() - others.size();
    String split =
        statutory == 0
            ? Plural.choose(rows.size(), "It is not", "None is") + " a statutory review"
            : "The total is made up of %s and %s not statutory"
                .formatted(
                    Plural.count(statutory, "statutory review"),
                    Plural.count(others.size(), "that is", "that are"));
    return Optional.of(split + ": " + Sentence.and(names));
  }

  /** Whether {@link #countFullReviews} says what kind they are. */
  public static boolean areNamed(List<CountedRow> rows) {
    return common(rows, PolicyWords::fullReviewOf).filter(noun -> !noun.equals(REVIEW)).isPresent();
  }

  /** An outcome can be named by a whole sentence, which cannot stand as a noun. */
  private static String fullReviewOf(ReviewSummary review) {
    String name =
        review
            .decision()
            .filter(FullReviews::holdsReview)
            .map(ReviewSummary.Decision::label)
            .orElse(review.typeName());
    if (review.decision().isEmpty() || !NAME_OF_REVIEW.matcher(name).matches()) {
      return REVIEW;
    }
    return Sentence.nameInSentence(name);
  }

  /**
   * Returns a share for each type of review, the largest first. They are never added together,
   * because each type has its own limit.
   */
  public List<Share> timeliness() {
    Collection<List<CountedRow>> types = grouped(measured(), ReviewSummary::typeName).values();
    boolean distinct = grouped(measured(), PolicyWords::nounOf).size() == types.size();
    return types.stream()
        .map(rows -> share(rows, distinct ? noun(rows) : referralOf(rows.get(0).review())))
        .sorted(Comparator.comparingInt(Share::total).reversed())
        .toList();
  }

  /** Such as "11 rapid reviews", or "14 referrals" if they have no name in common. */
  public static String count(List<CountedRow> rows) {
    return Plural.count(rows.size(), noun(rows));
  }

  /** Returns the singular of the name that {@link #count} uses. */
  private static String noun(List<CountedRow> rows) {
    return common(rows, PolicyWords::nounOf).orElse(REFERRAL);
  }

  /** Returns the referrals that met or missed their first time limit in the period. */
  public List<CountedRow> measured() {
    return Stream.of(Measure.ON_TIME, Measure.LATE)
        .flatMap(measure -> figures.rows(measure).stream())
        .toList();
  }

  private Share share(List<CountedRow> rows, String noun) {
    String verb = noun.equals(ReviewConcepts.ALWAYS_HELD) ? "completed" : "considered";
    List<ReviewSummary> reviews = rows.stream().map(CountedRow::review).toList();
    boolean toPanel = reviews.stream().allMatch(this::goesToNationalPanel);
    // The Panel counts its own days from the notification, which may be long before the referral.
    String from =
        toPanel
                && reviews.stream()
                    .allMatch(each -> each.limit().orElseThrow().start().equals(each.received()))
            ? " of referral"
            : "";
    String work =
        toPanel ? "reached the national Panel" : Plural.choose(rows.size(), "was ", "were ") + verb;
    return new Share(
        reviews.get(0).typeName(),
        CountedRow.matching(rows, row -> row.review().limitMetOn().isPresent()).size(),
        rows.size(),
        String.join(
            " ",
            Plural.choose(rows.size(), noun, noun + "s"),
            work,
            common(rows, review -> review.limit().orElseThrow().lengthText())
                .filter(length -> reviews.stream().noneMatch(this::runsFromAnotherStep))
                .map(length -> "within " + length + from)
                .orElse("on time")));
  }

  /** "Within 30 days" would be read as counting from the referral. */
  private boolean runsFromAnotherStep(ReviewSummary review) {
    return review.limit().orElseThrow().start().isAfter(review.received())
        && figures
            .fullReviews()
            .framework()
            .pathway(review.type())
            .filter(FirstLimit::runsFromAnotherStep)
            .isPresent();
  }

  /** Returns the referrals of any period that were still outstanding after their first limit. */
  public List<CountedRow> overdue() {
    return CountedRow.matching(
        figures.rows(Measure.OPEN),
        row ->
            row.review().countsAsReferral()
                && row.review()
                    .limit()
                    .filter(limit -> limit.isOverdue(figures.day()))
                    .isPresent());
  }

  /** Such as "On 31 March 2027, 3 rapid reviews were overdue"; empty if none was. */
  public Optional<String> overdueSentence() {
    return Optional.of(overdue())
        .filter(rows -> !rows.isEmpty())
        .map(
            rows ->
                "On %s, %s %s overdue"
                    .formatted(
                        LondonTime.format(figures.day()),
                        count(rows),
                        Plural.choose(rows.size(), "was", "were")));
  }

  private boolean goesToNationalPanel(ReviewSummary review) {
    return figures.fullReviews().framework().pathway(review.type()).stream()
        .flatMap(type -> FirstLimit.stepsOf(type).stream())
        .anyMatch(step -> step.tellsNationalPanel() && step.guard().onlyWhen().isEmpty());
  }

  /**
   * One type is held on every referral, whereas the others first consider whether to hold one. The
   * shared term is used only where the policy's own name includes it.
   */
  private static String nounOf(ReviewSummary review) {
    return review.concept().equals(ReviewConcepts.ALWAYS_HELD)
            && review.typeName().toLowerCase(Locale.UK).contains(ReviewConcepts.ALWAYS_HELD)
        ? ReviewConcepts.ALWAYS_HELD
        : referralOf(review);
  }

  /** A name cannot safely be made plural, so it qualifies a noun that can. */
  private static String referralOf(ReviewSummary review) {
    return referralNamed(review.typeName());
  }

  /**
   * Returns what a referral for a type of review is called, such as "adult Case Review referral".
   */
  public static String referralNamed(String name) {
    Matcher qualified = QUALIFIED_NAME.matcher(name);
    if (qualified.matches() && NAME_OF_REVIEW.matcher(qualified.group(1)).matches()) {
      return qualified.group(2) + " " + qualified.group(1) + " " + REFERRAL;
    }
    return (NAME_OF_REVIEW.matcher(name).matches() ? name : "“" + name + "”") + " " + REFERRAL;
  }

  private static Optional<String> common(
      List<CountedRow> rows, Function<ReviewSummary, String> text) {
    Set<String> texts = grouped(rows, text).keySet();
    return texts.size() == 1 ? texts.stream().findFirst() : Optional.empty();
  }

  private static Map<String, List<CountedRow>> grouped(
      List<CountedRow> rows, Function<ReviewSummary, String> key) {
    return rows.stream()
        .collect(
            Collectors.groupingBy(
                row -> key.apply(row.review()), TreeMap::new, Collectors.toList()));
  }
}
