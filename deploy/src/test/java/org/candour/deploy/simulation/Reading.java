package org.candour.deploy.simulation;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.LocalDate;
import java.time.Month;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.common.command.TenantUser;
import org.candour.application.reporting.figures.Measure;
import org.candour.application.reporting.figures.PolicyWords;
import org.candour.document.read.table.TableReader;
import org.candour.document.read.table.UnreadableTableException;
import org.candour.document.write.chart.Chart;
import org.candour.document.write.xlsx.SpreadsheetDownload;
import org.candour.domain.journal.ActionPlanEvent;
import org.candour.domain.journal.DelayKind;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.time.ReportPeriod;
import org.candour.engine.assessment.Delay;

/** One person reading one place's figures for a period, with the tally beside them. */
record Reading(
    Tally tally,
    Findings findings,
    String place,
    TenantUser reader,
    ReportPeriod period,
    Tally.Scope scope) {

  /** A figure is the first group. Dates and the small-number threshold are not figures. */
  private static final Pattern FIGURE =
      Pattern.compile(
          "(?i)(?:\\d+ )?(?:"
              + Stream.of(Month.values()).map(Month::name).collect(Collectors.joining("|"))
              + ") \\d{4}|\\d{4} to \\d{4}|fewer than 5|(\\d+)");

  private static final Pattern LIMIT = Pattern.compile("within (\\d+ (?:working )?\\w+)");
  private static final Pattern LEADING_THEME =
      Pattern.compile("“([^”]+)” (?:was the most common|came up most)");

  Reading in(String other) {
    return new Reading(tally, findings, other, reader, period, scope);
  }

  Reading of(Tally.Scope other) {
    return new Reading(tally, findings, place, reader, period, other);
  }

  Reading ofType(String name) {
    return narrowed(name, type -> type.name().equals(name));
  }

  /** Narrows it to the one type of review that a share such as "3 of 4 rapid reviews" names. */
  Reading ofTypeIn(String share) {
    boolean rapid = Pattern.compile("\\d rapid reviews? (?!referral)").matcher(share).find();
    return narrowed(
        share,
        type ->
            rapid
                ? ReportTableChecks.isRapid(type)
                : Pattern.compile("\\d " + Pattern.quote(PolicyWords.referralNamed(type.name())))
                    .matcher(share)
                    .find());
  }

  private Reading narrowed(String name, Predicate<ReviewType> wanted) {
    return of(
        new Tally.Scope(
            scope.name() + ", " + name,
            scope
                .reviews()
                .and(review -> review.filter(each -> wanted.test(each.type)).isPresent()),
            scope.actions()));
  }

  /** Returns the names of the types of review that these measures count. */
  List<String> types(Measure... measures) {
    return reviews(measures).map(review -> review.type.name()).distinct().toList();
  }

  List<String> counted(Measure... measures) {
    return Stream.of(measures)
        .flatMap(measure -> tally.counted(measure, period, scope).stream())
        .toList();
  }

  LocalDate end() {
    return tally.end(period);
  }

  Stream<TalliedReview> reviews(Measure... measures) {
    return counted(measures).stream().map(tally::review);
  }

  Stream<TalliedReview> everyReview() {
    return tally.reviews(scope);
  }

  Stream<TalliedAction> actions() {
    return tally.actions(scope);
  }

  Stream<ActionPlanEvent.ImpactChecked.Result> impacts() {
    return actions().flatMap(action -> action.impact(period).stream());
  }

  long agreedBefore() {
    return actions().map(TalliedAction::agreed).filter(period.previous()::contains).count();
  }

  /** Returns the period's full reviews that were published after it, and are still public. */
  Stream<TalliedReview> publishedSince() {
    return reviews(Measure.REVIEWS_CONCLUDED, Measure.REVIEWS_UNDER_WAY)
        .filter(
            review ->
                review.published.isAfter(end())
                    && !review.published.equals(TalliedReview.NEVER)
                    && !review.isWithdrawn());
  }

  /** Returns how each referral that met or missed its first time limit stood at the end. */
  Stream<String> timeliness() {
    return Stream.concat(
        reviews(Measure.ON_TIME).map(review -> "On time"),
        reviews(Measure.LATE).map(this::lateness));
  }

  private String lateness(TalliedReview review) {
    if (!review.limitMet.isAfter(end())) {
      return "Done late";
    }
    return review.closed.isAfter(end()) && review.screenedOut.isAfter(end())
        ? "Overdue, not yet done"
        : "Closed while overdue";
  }

  Stream<DelayKind> delays() {
    return delaysSince(period.first());
  }

  /** Returns each review's latest delay by the period's end, unless that ended before a day. */
  Stream<DelayKind> delaysSince(LocalDate day) {
    return reviews(Measure.OPEN, Measure.CLOSED)
        .flatMap(
            review ->
                review.delays.stream()
                    .filter(
                        delay ->
                            !delay.since().isAfter(end())
                                && !delay.ended().orElse(TalliedReview.NEVER).isBefore(day))
                    .max(Comparator.comparing(Delay::since))
                    .stream())
        .map(Delay::kind);
  }

  static Map<String, Long> frequencies(Stream<String> labels) {
    return labels.collect(
        Collectors.groupingBy(label -> label, TreeMap::new, Collectors.counting()));
  }

  /** Compares two values as text. */
  void expectEqual(String what, Object shown, Object tallied) {
    if (tallied.toString().matches("(?s).*[1-9].*")) {
      findings.compared(place);
    }
    require(
        shown.toString().equals(tallied.toString()),
        "%s is %s, but the tally has %s".formatted(what, shown, tallied));
  }

  /** Expects the same values, in any order. */
  void expectSame(String what, Stream<?> shown, Stream<?> tallied) {
    expectEqual(
        what,
        shown.map(Object::toString).sorted().toList(),
        tallied.map(Object::toString).sorted().toList());
  }

  /** Expects a number to be the sum of these measures. */
  void expect(Object shown, Measure... measures) {
    List<String> counted = counted(measures);
    if (!counted.isEmpty()) {
      findings.compared(place);
    }
    require(
        shown.toString().equals(String.valueOf(counted.size())),
        "%s is %s, but the tally has %s".formatted(List.of(measures), shown, counted));
  }

  void require(boolean agrees, String otherwise) {
    if (!agrees) {
      findings.disagreed(
          "%s, %s: %s".formatted(period.label(), scope.name(), otherwise),
          place + ", read by " + reader.person());
    }
  }

  /** Expects each row that is labelled as a measure to have its number in the next cell. */
  void expectRows(List<List<String>> rows, int labelColumn) {
    for (Measure measure : Measure.values()) {
      rows.stream()
          .filter(
              row -> List.of(measure.label(), measure.fullLabel()).contains(row.get(labelColumn)))
          .forEach(row -> expect(row.get(labelColumn + 1), measure));
    }
  }

  /** Expects as many rows as the tally has, and names them if not. */
  void expectCounted(List<String> references, Measure measure) {
    (references.size() == counted(measure).size() ? this : in(place + " " + references))
        .expect(references.size(), measure);
  }

  /** Expects each column that is named after a measure to add up to it. */
  void expectColumns(List<String> headings, List<List<String>> rows) {
    for (Measure measure : Measure.values()) {
      int column =
          Math.max(headings.indexOf(measure.label()), headings.indexOf(measure.fullLabel()));
      if (column >= 0) {
        expect(sum(rows, column), measure);
      }
    }
  }

  static int sum(List<List<String>> rows, int column) {
    return rows.stream().mapToInt(row -> Integer.parseInt(row.get(column))).sum();
  }

  /** Returns the median of the days from referral to a milestone, for what a measure counts. */
  OptionalDouble median(Measure measure, Function<TalliedReview, LocalDate> milestone) {
    long[] days =
        counted(measure).stream()
            .map(tally::review)
            .mapToLong(review -> ChronoUnit.DAYS.between(review.received, milestone.apply(review)))
            .sorted()
            .toArray();
    return Arrays.stream(days)
        .skip(Math.max(0, days.length - 1) / 2)
        .limit(2L - days.length % 2)
        .average();
  }

  void expectMedian(String shown, Measure measure, Function<TalliedReview, LocalDate> milestone) {
    OptionalDouble median = median(measure, milestone);
    median.ifPresent(any -> findings.compared("Medians"));
    require(
        median.equals(
            shown.equals("None")
                ? OptionalDouble.empty()
                : OptionalDouble.of(Double.parseDouble(shown))),
        "the median for %s is %s, but the tally has %s".formatted(measure, shown, median));
  }

  private Map<String, Long> themes() {
    return frequencies(
        everyReview()
            .flatMap(review -> review.themes.entrySet().stream())
            .filter(theme -> theme.getValue().stream().anyMatch(period::contains))
            .map(Map.Entry::getKey));
  }

  /** Expects rows that begin with a theme and end with its number of reviews. */
  void expectThemes(List<List<String>> rows) {
    Map<String, Long> tallied = themes();
    Map<String, Long> shown = new TreeMap<>();
    rows.forEach(row -> shown.put(row.get(0), Long.valueOf(row.get(row.size() - 1))));
    shown.values().removeIf(count -> count == 0);
    tallied.keySet().forEach(any -> findings.compared("Themes"));
    require(shown.equals(tallied), "the themes are " + shown + ", but the tally has " + tallied);
  }

  /** Checks every {@link Phrase} in a text. */
  void expectPhrases(String text) {
    Phrase.ALL.forEach(phrase -> phrase.check(this, text));
  }

  void expectSentences(String text) {
    expectSentences(text, List.of());
  }

  /** Checks every figure in a text. One that no phrase accounts for is a fault. */
  void expectSentences(String text, List<Phrase> own) {
    String plain =
        Phrase.inDigits(text)
            .replaceAll(
                "(It has|They have)(?= since been withdrawn)",
                counted(Measure.REVIEWS_PUBLISHED).size() + " have");
    Set<Integer> known = new HashSet<>();
    Stream.concat(Phrase.ALL.stream(), own.stream())
        .forEach(phrase -> known.addAll(phrase.check(this, plain)));
    for (MatchResult limit : LIMIT.matcher(plain).results().toList()) {
      expectLimit(limit.group(1), Measure.ON_TIME, Measure.LATE);
      known.add(limit.start(1));
    }
    LEADING_THEME.matcher(plain).results().forEach(found -> expectLeading(found.group(1)));
    require(
        FIGURE
            .matcher(plain)
            .results()
            .allMatch(found -> found.group(1) == null || known.contains(found.start())),
        "the tally does not know every figure in “" + text + "”");
  }

  /** Expects a length of time to be the limit of one of these reviews. */
  void expectLimit(String shown, Measure... measures) {
    List<String> limits = reviews(measures).map(review -> review.limitLength).toList();
    require(
        limits.contains(shown) || limits.contains(shown.replaceFirst("s$", "")),
        "the limit is " + shown + ", but the tally has " + limits);
  }

  private void expectLeading(String theme) {
    Map<String, Long> themes = themes();
    expectSame(
        "the most common theme",
        Stream.of(theme),
        themes.keySet().stream()
            .filter(other -> themes.get(other) >= themes.getOrDefault(theme, 0L)));
  }

  void expectChart(Chart chart) {
    expectPhrases(chart.headline());
    expectColumns(chart.columns(), chart.rows());
  }

  /** Writes a workbook, and reads one of its sheets back. */
  static List<List<String>> sheet(SpreadsheetDownload download, String name) {
    try {
      ByteArrayOutputStream file = new ByteArrayOutputStream();
      download.writeTo(file);
      return TableReader.read(file.toByteArray()).sheets().stream()
          .filter(sheet -> sheet.name().equals(name))
          .flatMap(sheet -> sheet.rows().stream().skip(1))
          .map(row -> row.cells().stream().map(cell -> cell.text()).toList())
          .toList();
    } catch (IOException | UnreadableTableException e) {
      throw new AssertionError(download.name() + " cannot be read.", e);
    }
  }
}
