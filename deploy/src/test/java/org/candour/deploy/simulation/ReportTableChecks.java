package org.candour.deploy.simulation;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.api.reporting.periodreports.PeriodReportResponse;
import org.candour.application.reporting.figures.Measure;
import org.candour.application.reporting.summary.ReviewSummaryQuery;
import org.candour.domain.body.Agency;
import org.candour.domain.journal.ActionPlanEvent;
import org.candour.domain.journal.DelayKind;
import org.candour.domain.pathway.DecisionOption;
import org.candour.domain.pathway.PeriodReportTemplate;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.time.LondonTime;
import org.candour.domain.time.ReportPeriod;
import org.candour.engine.summary.ExceptionItem;

/** Compares one table of a report with the tally. A table that it does not know is a fault. */
record ReportTableChecks(
    World world,
    Reading reading,
    PeriodReportTemplate.Section section,
    PeriodReportResponse.TableResponse table) {
  private static final Map<String, String> EXCEPTION_NOUNS =
      Map.of(
          "Time limit missed",
          "missed time limit",
          "Time limit extended",
          "extended time limit",
          "Return late",
          "late return",
          "Departure from procedure",
          "departures? from procedure",
          "Disagreement",
          "disagreement");

  private static final Pattern DECIDED =
      Pattern.compile("(?:held|considered|and|,) (\\d+) (?!led to)");
  private static final Pattern SHARE = Pattern.compile("(\\d+ of \\d+) ");

  private static final Pattern NON_STATUTORY =
      Pattern.compile(
          "\\. (?:(?:It is not|None is) a statutory review|The total is made up of (\\d+)"
              + " statutory reviews? and (\\d+) that \\w+ not statutory): “.*");
  private static final Pattern BY_SOURCE =
      Pattern.compile(
          "We (completed|dropped) (\\d+) actions? from (?!this)[^,.]+(?:, and (\\d+) from other work)?");
  private static final List<Phrase> DELAYS =
      Stream.concat(
              Stream.of(DelayKind.values())
                  .flatMap(
                      kind ->
                          delayed(
                              kind.statusText() + "([,.]| and)",
                              reading -> reading.delays().filter(kind::equals))),
              delayed("still delayed", reading -> reading.delaysSince(reading.end().plusDays(1))))
          .toList();

  /** Full reviews are counted first, and then the rest under their own name. */
  private static Stream<Phrase> delayed(String state, Function<Reading, Stream<DelayKind>> delays) {
    String end = " (was|were) " + state;
    return Stream.of(true, false)
        .map(
            full ->
                Phrase.counting(
                    (full
                            ? "(?i)# reviews?( and \\d+ [^.\\d]*?)?"
                            : "(?i)# (rapid reviews?|[^.\\d]*referrals?)")
                        + end,
                    reading ->
                        delays
                            .apply(
                                reading.of(
                                    new Tally.Scope(
                                        reading.scope().name(),
                                        reading
                                            .scope()
                                            .reviews()
                                            .and(
                                                review ->
                                                    review
                                                        .filter(
                                                            each ->
                                                                each.wasFullOn(reading.end())
                                                                    == full)
                                                        .isPresent()),
                                        reading.scope().actions())))
                            .count()));
  }

  void check() {
    String headline = table.headline().orElse("");
    String name = table.id().substring((section.id() + "--").length());
    switch (name) {
      case "referrals" -> measures(Measure.REFERRALS, Measure.CLOSED, Measure.OPEN);
      case "decisions" -> headline = decisions(headline);
      case "timeliness" -> headline = timeliness(headline);
      case "exceptions" -> headline = exceptions(headline);
      case "themes" -> reading.expectThemes(rows());
      case "actions" -> measures(Phrase.EVERY_ACTION.toArray(Measure[]::new));
      case "by-agency" -> agencies();
      case "action-taken" -> headline = actionTaken(headline);
      case "overdue-actions" -> measures(Measure.ACTIONS_OVERDUE);
      case "intended-actions" -> measures(Measure.ACTIONS_OPEN);
      case "impact" -> counts(reading.impacts().map(ActionPlanEvent.ImpactChecked.Result::label));
      case "costs" -> headline = total(headline, costs());
      case "published-reviews" -> published();
      case "concluded-reviews" -> months(Measure.REVIEWS_CONCLUDED, TalliedReview::concluded);
      case "open-reviews" ->
          months(Measure.REVIEWS_UNDER_WAY, review -> review.begunBy(reading.period().last()));
      case "delayed-reviews" -> counts(reading.delays().map(DelayKind::label));
      case "training" -> training();
      case "audits", "earlier-actions", "recommendations-not-acted-on" -> quotations();
      default -> {
        if (section.questions().contains(name)) {
          answers(name);
        } else if (section.registers().contains(name)) {
          headline = register(name, headline);
        } else {
          reading.require(false, "the tally does not know the table " + table.id());
        }
      }
    }
    if (!rows().isEmpty()) {
      reading.findings().compared(name);
    }
    reading.expectSentences(nonStatutory(name, headline), DELAYS);
    reading.expectSentences(note(name));
  }

  /** Checks that each division of the actions by their source adds up, and returns the rest. */
  private String actionTaken(String headline) {
    measures(Measure.ACTIONS_COMPLETED, Measure.ACTIONS_NOT_COMPLETED);
    for (MatchResult split : BY_SOURCE.matcher(headline).results().toList()) {
      reading.expect(
          Integer.parseInt(split.group(2))
              + (split.group(3) == null ? 0 : Integer.parseInt(split.group(3))),
          split.group(1).equals("completed")
              ? Measure.ACTIONS_COMPLETED
              : Measure.ACTIONS_NOT_COMPLETED);
    }
    return BY_SOURCE.matcher(headline).replaceAll("");
  }

  /** Checks how a headline divides its reviews, and returns the rest of it. */
  private String nonStatutory(String name, String headline) {
    Matcher split = NON_STATUTORY.matcher(headline);
    if (!split.find()) {
      return headline;
    }
    List<TalliedReview> reviews =
        switch (name) {
          case "open-reviews" -> reading.reviews(Measure.REVIEWS_UNDER_WAY).toList();
          case "concluded-reviews" -> reading.reviews(Measure.REVIEWS_CONCLUDED).toList();
          default ->
              headline.startsWith("We have published")
                  ? reading.publishedSince().toList()
                  : reading.reviews(Measure.REVIEWS_PUBLISHED).toList();
        };
    long others =
        reviews.stream().filter(review -> review.isNonStatutory(reading.period().last())).count();
    reading.expectEqual(
        headline,
        split.group(1) == null
            ? "0 and " + reviews.size()
            : split.group(1) + " and " + split.group(2),
        (reviews.size() - others) + " and " + others);
    return headline.substring(0, split.start());
  }

  /** Checks the notes that count the table's own rows, and returns the rest. */
  private String note(String name) {
    long unlisted = reading.agreedBefore() - rows().size();
    return table
        .note()
        .replaceFirst("^" + unlisted + " actions? \\w+ confidential", "")
        .replace("Total: " + answersTo(name).count() + ".", "");
  }

  private List<List<String>> rows() {
    return table.lines().stream().map(PeriodReportResponse.LineResponse::cells).toList();
  }

  private void expectRows(Stream<?> shown, Stream<?> tallied) {
    reading.expectSame(table.title(), shown, tallied);
  }

  /** A table of zeros may have no rows. */
  private void measures(Measure... measures) {
    if (rows().isEmpty()) {
      reading.expect(0, measures);
    } else {
      reading.expectEqual(
          table.title(),
          rows().stream().flatMap(row -> row.stream().skip(1)).toList(),
          Stream.of(measures).map(measure -> reading.counted(measure).size()).toList());
    }
  }

  /** Expects a row for each label, with the number of times that it occurs. */
  private void counts(Stream<String> labels) {
    expectRows(
        rows().stream().filter(row -> !row.get(1).equals("0")),
        Reading.frequencies(labels).entrySet().stream()
            .map(each -> List.of(each.getKey(), each.getValue())));
  }

  private String decisions(String headline) {
    counts(
        reading
            .reviews(Measure.DECISIONS)
            .map(
                review ->
                    review
                        .outcomeOn(reading.period().last())
                        .map(DecisionOption::label)
                        .orElse("Not recorded")));
    Stream<String> kinds =
        reading
            .reviews(Measure.DECISIONS)
            .map(review -> isRapid(review.type) ? "rapid" : review.type.name());
    return byType(headline, DECIDED, Reading.frequencies(kinds).values().stream())
        .replaceFirst("(which|each) led to", reading.counted(Measure.DECISIONS).size() + " led to");
  }

  static boolean isRapid(ReviewType type) {
    return type.concept().equals("rapid review") && type.name().matches("(?i).*rapid review.*");
  }

  private String timeliness(String headline) {
    List<String> measured = reading.types(Measure.ON_TIME, Measure.LATE);
    counts(
        measured.stream()
            .flatMap(
                type ->
                    reading
                        .ofType(type)
                        .timeliness()
                        .map(result -> measured.size() == 1 ? result : type + ": " + result)));
    Map<String, Long> onTime = types(Measure.ON_TIME);
    return byType(
        Phrase.inDigits(headline),
        SHARE,
        types(Measure.ON_TIME, Measure.LATE).entrySet().stream()
            .map(type -> onTime.getOrDefault(type.getKey(), 0L) + " of " + type.getValue()));
  }

  /** Recounts each kind from its reviews, and returns the headline without the table's figures. */
  private String exceptions(String headline) {
    Set<String> types =
        reading.everyReview().map(review -> review.type.id()).collect(Collectors.toSet());
    List<ExceptionItem> items =
        world.read(request -> new ReviewSummaryQuery(request).read()).includingConflicts().stream()
            .filter(review -> review.countsAsReview() || review.isWaiting())
            .filter(review -> types.contains(review.type()))
            .flatMap(review -> review.exceptions().items().stream())
            .filter(item -> reading.period().contains(item.arose()))
            .toList();
    String rest = headline;
    for (List<String> row : rows()) {
      long count = items.stream().filter(item -> item.kind().label().equals(row.get(0))).count();
      String shown = row.get(1);
      reading.require(
          shown.equals(String.valueOf(count))
              || (shown.equals("Not measured") && count == 0)
              || (shown.equals("fewer than 5") && count > 0 && count < 5),
          row + " should count " + count);
      String noun = EXCEPTION_NOUNS.getOrDefault(row.get(0), row.get(0));
      String clause =
          switch (shown) {
            case "0" -> "recorded no [^.]*" + noun;
            case "Not measured" -> "did not measure [^.]*" + noun;
            default -> shown + " " + noun;
          };
      reading.require(
          Pattern.compile(clause).matcher(headline).find(),
          "“" + headline + "” should say " + clause);
      rest = rest.replaceFirst(shown + " " + noun, "");
    }
    return rest;
  }

  private Map<String, Long> types(Measure... measures) {
    return Reading.frequencies(reading.reviews(measures).map(review -> review.type.name()));
  }

  /** Expects a figure for each type of review, and returns the headline without them. */
  private String byType(String headline, Pattern figure, Stream<?> tallied) {
    reading.expectSame(
        headline, figure.matcher(headline).results().map(found -> found.group(1)), tallied);
    return figure.matcher(headline).replaceAll("");
  }

  private void agencies() {
    Map<String, Reading> owners = new HashMap<>(Map.of("All agencies", reading));
    reading
        .actions()
        .map(this::owner)
        .forEach(
            owner ->
                owners.put(
                    owner,
                    reading.of(
                        new Tally.Scope(
                            owner,
                            reading.scope().reviews(),
                            action -> owner(action).equals(owner)))));
    List<List<Object>> tallied = new ArrayList<>();
    owners.forEach(
        (owner, own) -> {
          List<Object> row = new ArrayList<>(List.of(owner));
          Phrase.EVERY_ACTION.forEach(measure -> row.add(own.counted(measure).size()));
          int total = own.counted(Phrase.EVERY_ACTION.toArray(Measure[]::new)).size();
          row.add(total);
          if (total > 0) {
            tallied.add(row);
          }
        });
    expectRows(rows().stream(), tallied.stream());
  }

  private String owner(TalliedAction action) {
    return world.framework().policyAgencies().stream()
        .filter(agency -> agency.id().equals(action.agency))
        .map(Agency::name)
        .findFirst()
        .orElse("Local organisations");
  }

  private List<Long> costs() {
    Map<String, Long> byKind = new TreeMap<>();
    for (TalliedReview review : reading.everyReview().toList()) {
      review.spending.entrySet().stream()
          .filter(day -> reading.period().contains(day.getKey()))
          .forEach(day -> byKind.merge(review.kind(), day.getValue(), Long::sum));
    }
    return List.copyOf(byKind.values());
  }

  /** Expects a row for each amount and one for their total. Returns the headline without that. */
  private String total(String headline, List<Long> pence) {
    long total = pence.stream().mapToLong(Long::longValue).sum();
    expectRows(
        rows().stream().flatMap(row -> row.stream().skip(1)),
        Stream.concat(pence.stream(), Stream.of(total).filter(sum -> !pence.isEmpty()))
            .map(ReportTableChecks::pounds));
    return headline.replace(pounds(total), "");
  }

  private static String pounds(long pence) {
    return String.format(Locale.UK, "£%,d.%02d", pence / 100, pence % 100).replace(".00", "");
  }

  private void published() {
    expectRows(
        rows().stream()
            .map(
                row ->
                    List.of(
                        row.get(1).replaceFirst(",.*", ""),
                        Phrase.inDigits(row.get(3)).replaceFirst("s$", ""))),
        Stream.concat(reading.reviews(Measure.REVIEWS_PUBLISHED), reading.publishedSince())
            .map(review -> List.of(ReportPeriod.monthOf(review.published), progress(review))));
  }

  private String progress(TalliedReview review) {
    List<TalliedAction.State> states =
        reading
            .of(Tally.Scope.of("one review", review::equals))
            .actions()
            .flatMap(action -> action.stateOn(reading.end()).stream())
            .toList();
    int done = Collections.frequency(states, TalliedAction.State.DONE);
    if (states.isEmpty() || (done == 0 && review.published.isAfter(reading.end()))) {
      return "";
    }
    return "By "
        + LondonTime.format(reading.end())
        + ", we had completed "
        + done
        + " of "
        + states.size()
        + " action";
  }

  private void months(Measure measure, Function<TalliedReview, LocalDate> milestone) {
    expectRows(
        rows().stream().flatMap(row -> row.stream().skip(1)),
        reading.reviews(measure).map(milestone).map(ReportPeriod::monthOf));
  }

  /** A course that is played like any other review has no participants, and is not tallied. */
  private void training() {
    reading.expectEqual(
        table.title(),
        rows().stream()
            .filter(
                row -> !row.get(1).equals("0") || row.get(0).equals(BusinessWork.PLANNED_COURSE))
            .flatMap(
                row ->
                    Pattern.compile("(?<=^|: )\\d+")
                        .matcher(row.get(1) + " " + row.get(2))
                        .results())
            .map(MatchResult::group)
            .toList(),
        reading.tally().business(BusinessWork.TRAINING, reading.period()));
  }

  /** A list only quotes and dates its records. */
  private void quotations() {
    rows().stream().flatMap(List::stream).forEach(reading::expectSentences);
  }

  private String register(String type, String headline) {
    List<Long> amounts = reading.tally().business(type, reading.period());
    if (amounts.isEmpty()) {
      quotations();
      return headline;
    }
    return total(headline, amounts);
  }

  private void answers(String question) {
    if (rows().equals(List.of(List.of("All", "fewer than 5")))) {
      long given = answersTo(question).count();
      reading.require(given > 0 && given < 5, question + " has " + given + " answers");
    } else {
      counts(answersTo(question));
    }
  }

  private Stream<String> answersTo(String question) {
    return reading
        .everyReview()
        .flatMap(review -> Stream.ofNullable(review.answers.get(question)))
        .filter(answer -> reading.period().contains(answer.day()))
        .map(TalliedReview.CodedAnswer::label);
  }
}
