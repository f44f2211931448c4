package org.candour.application.reporting.periodreports;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.candour.application.reporting.figures.ActionGroups;
import org.candour.application.reporting.figures.CountedRow;
import org.candour.application.reporting.figures.Counting;
import org.candour.application.reporting.figures.ThemeIndex;
import org.candour.application.reporting.smallnumbers.Count;
import org.candour.application.reporting.smallnumbers.SmallNumbers;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.journal.ActionPlanEvent;
import org.candour.domain.journal.CommissionEvent;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.domain.pathway.PeriodReportTemplate;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.rule.Sentence;
import org.candour.domain.time.ReportPeriod;
import org.candour.engine.assessment.MatterAnswers;
import org.candour.engine.commission.Commission;
import org.candour.engine.commission.Costs;
import org.candour.engine.progress.FirstLimit;
import org.candour.engine.summary.ActionSummary;
import org.candour.engine.summary.ReviewSummary;
import org.candour.engine.validation.KnownEntry;

/** Builds a section's tables of counts, to which the small-number rule applies. */
record StatisticTables(DraftContext draft, PeriodReportTemplate.Section section, String id) {

  private static final String REVIEWS = "Reviews";
  private static final int MAX_THEMES = 10;

  /** Counts what was referred, what ended and what was open, which add up with last year's. */
  ReportTable referrals() {
    List<ReviewSummary> reviews = draft.reviews(section);
    ReportPeriod period = draft.period;
    List<CountedRow> referred =
        CountedRow.dated(reviews, period, review -> Optional.of(review.received()));
    List<CountedRow> ended = CountedRow.dated(reviews, period, ReviewSummary::ended);
    List<CountedRow> open =
        CountedRow.dated(
            reviews, period, review -> Optional.of(draft.asAt()).filter(day -> review.isRunning()));
    Counting counting =
        counting(
            Stream.of(referred, ended, open).flatMap(List::stream).toList(),
            PeriodReportTemplate.Listing.REFERRALS);
    Count start = counting.disclosure().count((long) open.size() + ended.size() - referred.size());
    List<Count> counts =
        new ArrayList<>(Stream.of(referred, ended, open).map(counting::count).toList());
    if (Stream.concat(Stream.of(start), counts.stream()).filter(Count::withheld).count() == 1) {
      counts.set(counts.get(1).withheld() ? 0 : 1, Count.WITHHELD);
    }
    if (reviews.stream().noneMatch(review -> review.received().isBefore(period.first()))) {
      draft.gap(
          section,
          "No reviews from before this period are recorded. If there were any, import them so that the figures are complete.");
    }
    return table(
        ReportTable.Kind.FIGURES,
        "Referrals",
        List.of("Stage", REVIEWS),
        List.of("Received", "Closed", "Open at the end"),
        List.of(referred, ended, open),
        counts,
        counts.get(0).withheld() ? "" : counting.people(referred, "received").orElse(""));
  }

  ReportTable decisions() {
    List<CountedRow> decided =
        CountedRow.dated(
            draft.reviews(section),
            draft.period,
            review -> review.decision().map(made -> made.day().orElse(review.received())));
    Map<String, List<CountedRow>> byOutcome =
        decided.stream()
            .collect(
                Collectors.groupingBy(
                    row -> row.review().decision().orElseThrow().label(),
                    TreeMap::new,
                    Collectors.toList()));
    return breakdown(
        "Decisions",
        List.of("Outcome", "Decisions"),
        byOutcome,
        counting(decided, PeriodReportTemplate.Listing.DECISIONS),
        "No decisions were made.");
  }

  ReportTable timeliness() {
    List<ReviewSummary> reviews = draft.reviews(section);
    List<CountedRow> met =
        CountedRow.dated(reviews, draft.period, review -> review.limitMeasuredOn(draft.asAt()));
    Predicate<CountedRow> onTime =
        row -> row.review().limit().flatMap(FirstLimit::onTime).orElse(false);
    Map<String, List<CountedRow>> groups = new LinkedHashMap<>();
    groups.put("Within the limit", CountedRow.matching(met, onTime));
    groups.put("After the limit", CountedRow.matching(met, onTime.negate()));
    if (!CountedRow.dated(
            reviews,
            draft.period,
            review -> review.decided().filter(day -> review.limit().isEmpty()))
        .isEmpty()) {
      draft.gap(
          section,
          "Some decisions have no time limit in the policy, so their timeliness is not counted.");
    }
    return breakdown(
        "Timeliness of reviews that have a time limit",
        List.of("First time limit", REVIEWS),
        groups,
        counting(met, PeriodReportTemplate.Listing.TIMELINESS),
        "No review with a time limit reached its first milestone.");
  }

  /** A review can have several themes, so there is no total. Rare themes are not named publicly. */
  ReportTable themes() {
    Map<String, List<CountedRow>> byTheme =
        new ThemeIndex(draft.request).in(draft.period, draft.reviews(section));
    Counting counting =
        counting(
            byTheme.values().stream().flatMap(List::stream).toList(),
            PeriodReportTemplate.Listing.THEMES);
    List<Map.Entry<String, List<CountedRow>>> shown =
        byTheme.entrySet().stream()
            .filter(theme -> !counting.count(theme.getValue()).withheld())
            .sorted(Comparator.comparingInt(theme -> -theme.getValue().size()))
            .limit(MAX_THEMES)
            .toList();
    String note =
        "A review can have several themes. At most "
            + MAX_THEMES
            + " are listed"
            + (counting.isExact() ? "." : ", and none whose number is withheld.");
    if (byTheme.isEmpty()) {
      note = "No themes were recorded.";
      draft.gap(section, "No findings with themes were recorded in this period.");
    } else if (shown.isEmpty()) {
      note = "No theme came up in enough reviews for its number to be shown.";
    }
    List<List<CountedRow>> groups = shown.stream().map(Map.Entry::getValue).toList();
    return table(
        ReportTable.Kind.CHART,
        "Most common themes",
        List.of("Theme", REVIEWS),
        shown.stream().map(Map.Entry::getKey).toList(),
        groups,
        groups.stream().map(counting::count).toList(),
        note);
  }

  ReportTable actions() {
    ActionGroups actions = ActionGroups.of(draft.covered(section), draft.period, draft.asAt());
    Map<String, List<CountedRow>> groups = new LinkedHashMap<>();
    groups.put("Completed in the period", actions.completed());
    groups.put("In progress at the end", actions.inProgress());
    groups.put("Overdue at the end", actions.overdue());
    return breakdown(
        "Actions",
        List.of("Progress", "Actions"),
        groups,
        counting(actions.all(), PeriodReportTemplate.Listing.ACTIONS),
        "No actions were open or completed.");
  }

  ReportTable impact() {
    List<ReviewSummary> covered = draft.covered(section);
    List<CountedRow> checked =
        CountedRow.actions(
            covered,
            action ->
                action.effect().map(ActionSummary.Effect::checked).filter(draft.period::contains));
    Map<String, List<CountedRow>> groups = new LinkedHashMap<>();
    for (ActionPlanEvent.ImpactChecked.Result result :
        ActionPlanEvent.ImpactChecked.Result.values()) {
      groups.put(
          result.label(),
          CountedRow.matching(
              checked,
              row -> row.action().flatMap(ActionSummary::effect).orElseThrow().result() == result));
    }
    if (ActionGroups.of(covered, draft.period, draft.asAt()).completed().stream()
        .anyMatch(row -> row.action().flatMap(ActionSummary::effect).isEmpty())) {
      draft.gap(
          section, "Some completed actions had no check of their impact by the end of the period.");
    } else if (checked.isEmpty()) {
      draft.gap(section, "No action’s impact was checked in this period.");
    }
    return breakdown(
        "Impact of completed actions",
        List.of("Result of the check", "Actions"),
        groups,
        counting(checked, PeriodReportTemplate.Listing.IMPACT),
        "No impact checks were made.");
  }

  /**
   * A total for a few reviews would reveal a reviewer's fee, which most full readers may not see.
   */
  ReportTable costs() {
    List<CountedRow> invoiced = new ArrayList<>();
    long pence = 0;
    for (ReviewSummary review : draft.reviews(section)) {
      if (review.imported()
          || review
              .ended()
              .filter(day -> day.plusYears(1).isBefore(draft.period.first()))
              .isPresent()) {
        continue;
      }
      List<JournalEntry> journal =
          draft
              .request
              .data()
              .cases()
              .load(review.subject(), draft.request.now())
              .journal()
              .entries();
      Costs costs =
          new Costs(
              Commission.in(journal, review.review()).costs().lines().stream()
                  .filter(line -> draft.period.contains(line.day()))
                  .toList());
      long net =
          costs.sum(CommissionEvent.CostKind.INVOICE) - costs.sum(CommissionEvent.CostKind.CREDIT);
      if (net != 0) {
        pence += net;
        invoiced.add(new CountedRow(review, costs.lines().get(0).day()));
      }
    }
    if (invoiced.isEmpty()) {
      draft.gap(section, "No invoices for reviews were recorded in this period.");
      return table(
          ReportTable.Kind.FIGURES,
          "Cost of reviews",
          List.of(),
          List.of(),
          List.of(),
          List.of(),
          "No invoices were recorded.");
    }
    Counting counting = counting(invoiced, PeriodReportTemplate.Listing.COSTS);
    boolean shown =
        !counting.count(invoiced).withheld()
            && (draft.request.caller().canSeeAccessLog() || !SmallNumbers.isSmall(invoiced.size()));
    return new ReportTable(
        id,
        section.id(),
        ReportTable.Kind.FIGURES,
        "Cost of reviews",
        List.of("Item", "Amount"),
        List.of(
            draft.line(
                invoiced,
                "Invoices, less credits",
                shown ? new Value.Money(pence).displayText() : Count.WITHHELD.text())),
        shown ? "" : "The amount is withheld, because it is for very few reviews.");
  }

  /** Counts the answers to a coded question by the day on which they were given. */
  ReportTable answers(String question) {
    Optional<Field> field =
        draft.request.caller().framework().reviews().values().stream()
            .filter(type -> section.counts().isEmpty() || section.counts().contains(type.id()))
            .flatMap(ReviewType::questions)
            .filter(asked -> asked.id().equals(question))
            .findFirst();
    Map<String, List<CountedRow>> groups = new LinkedHashMap<>();
    field.ifPresent(
        asked -> asked.options().forEach(option -> groups.put(option.label(), new ArrayList<>())));
    for (ReviewSummary review : draft.covered(section)) {
      if (review.ended().filter(draft.period.first()::isAfter).isPresent()) {
        continue;
      }
      if (review.imported()) {
        draft.gap(
            section,
            "Imported reviews have no coded answers, so they are not in the tables of answers.");
        continue;
      }
      latestAnswer(review, question)
          .filter(known -> draft.period.contains(known.happened().day()))
          .ifPresent(
              known -> {
                Value answer = Objects.requireNonNull(known.event().answers().get(question));
                groups
                    .computeIfAbsent(
                        field.map(asked -> asked.displayText(answer)).orElse(answer.displayText()),
                        label -> new ArrayList<>())
                    .add(new CountedRow(review, known.happened().day()));
              });
    }
    Counting counting =
        draft.viewpoint.counting(groups.values().stream().flatMap(List::stream).toList());
    return breakdown(
        field.map(Field::label).orElseGet(() -> Sentence.ofId(question)),
        List.of("Answer", REVIEWS),
        groups,
        quarterly(counting, other -> other.questions().contains(question)),
        "No answers were recorded.");
  }

  private Optional<KnownEntry> latestAnswer(ReviewSummary review, String question) {
    List<JournalEntry> journal =
        draft
            .request
            .data()
            .cases()
            .load(review.subject(), draft.request.now())
            .journal()
            .entries();
    return new MatterAnswers(journal, Instant.MAX)
        .entries().stream()
            .filter(known -> known.event().answers().containsKey(question))
            .filter(
                known ->
                    ReviewStepKey.from(known.event())
                        .map(key -> key.review().equals(review.review()))
                        .orElse(true))
            .reduce((earlier, later) -> later);
  }

  private Counting counting(List<CountedRow> population, PeriodReportTemplate.Listing listing) {
    return quarterly(
        draft.viewpoint.counting(population), other -> other.shows().contains(listing));
  }

  /** If a quarterly report has the same figure, the year's total must not reveal a quarter's. */
  private Counting quarterly(Counting counting, Predicate<PeriodReportTemplate.Section> same) {
    return draft.request.caller().framework().matterTypes().stream()
        .flatMap(type -> PeriodReportTemplate.of(type).stream())
        .filter(
            report ->
                report.months() < draft.period.months()
                    && report.sections().stream().anyMatch(same))
        .findFirst()
        .map(report -> counting.alsoByQuarter(report.yearBegins()))
        .orElse(counting);
  }

  /**
   * If every line is withheld, only the total is given: even the labels would describe its cases.
   */
  private ReportTable breakdown(
      String title,
      List<String> columns,
      Map<String, List<CountedRow>> groups,
      Counting counting,
      String ifNone) {
    List<CountedRow> all = groups.values().stream().flatMap(List::stream).toList();
    if (all.isEmpty()) {
      return table(
          ReportTable.Kind.FIGURES, title, columns, List.of(), List.of(), List.of(), ifNone);
    }
    Count total = counting.disclosure().count(all.size());
    List<List<CountedRow>> values = List.copyOf(groups.values());
    List<Count> counts = counting.breakdown(values);
    if (total.withheld() || counts.stream().allMatch(Count::withheld)) {
      return table(
          ReportTable.Kind.FIGURES,
          title,
          columns,
          List.of("All"),
          List.of(all),
          List.of(counting.count(all)),
          "");
    }

    return table(
        ReportTable.Kind.CHART,
        title,
        columns,
        List.copyOf(groups.keySet()),
        values,
        counts,
        counting.count(all).withheld() ? "" : "Total: " + total.text() + ".");
  }

  private ReportTable table(
      ReportTable.Kind kind,
      String title,
      List<String> columns,
      List<String> labels,
      List<List<CountedRow>> groups,
      List<Count> counts,
      String note) {
    return new ReportTable(
        id,
        section.id(),
        kind,
        title,
        columns,
        IntStream.range(0, labels.size())
            .mapToObj(
                line -> draft.line(groups.get(line), labels.get(line), counts.get(line).text()))
            .toList(),
        note);
  }
}
