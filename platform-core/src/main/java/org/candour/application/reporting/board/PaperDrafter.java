package org.candour.application.reporting.board;

import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.candour.application.common.request.RequestContext;
import org.candour.application.reporting.figures.CountedRow;
import org.candour.application.reporting.figures.Figures;
import org.candour.application.reporting.figures.Measure;
import org.candour.application.reporting.late.AnsweringGroups;
import org.candour.application.reporting.late.LateItem;
import org.candour.application.reporting.late.LateList;
import org.candour.application.reporting.late.LateListQuery;
import org.candour.application.reporting.summary.ReviewSummaries;
import org.candour.domain.body.Agency;
import org.candour.domain.body.Register;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.PeriodReportTemplate;
import org.candour.domain.rule.Plural;
import org.candour.domain.rule.Sentence;
import org.candour.domain.time.ReportPeriod;
import org.candour.engine.summary.ReviewSummary;

/**
 * Drafts the blocks of a board paper.
 *
 * @param group the body to whose work it is limited, in a highlight report
 * @param blind whether outcomes must be hidden, because the reader is auditing a blind sample
 */
public record PaperDrafter(
    RequestContext request, ReviewSummaries summaries, Optional<String> group, boolean blind) {
  private static final DateTimeFormatter SHORT_DATE =
      DateTimeFormatter.ofPattern("d MMM uuuu", Locale.ENGLISH);

  /** Returns the position today, followed by the figures for a period. */
  public List<PaperBlock> whole(ReportPeriod period) {
    LateList late = new LateListQuery(request).forPaper(group);
    List<PaperBlock> blocks = new ArrayList<>(lateBlocks(late, this::sources));
    if (!request.tx().parties().casesExcluding(request.partnership(), request.person()).isEmpty()) {
      blocks.set(0, withWarning(blocks.get(0)));
    }
    decisions(late).ifPresent(blocks::add);
    blocks.addAll(figures(period, row -> row.owner(framework().register())));
    blocks.add(
        method(
            period,
            "The list of late work covers any year, and anything dropped"
                + late.droppedSince()
                    .map(day -> " at or since the meeting on " + Sentence.day(day))
                    .orElse("")
                + ". It leaves out any case in which the person who made this copy has a conflict of interest, or that they are auditing blind. Late work stays overdue if its date is moved, and a delay does not stop the clock. "));
    return blocks;
  }

  /** The warning is the same whether or not the missing case is late, so it gives nothing away. */
  private static PaperBlock withWarning(PaperBlock verdict) {
    return PaperBlock.text(
        verdict.kind(),
        verdict.heading(),
        (verdict.note()
                + " This copy may be incomplete, because at least one case is closed to the person who made it. Ask the business unit for a full copy.")
            .strip());
  }

  /** Returns the figures alone. A named school or surgery could lead the public to the person. */
  List<PaperBlock> totals(ReportPeriod period, boolean forPublication) {
    Register register = framework().register();
    List<PaperBlock> blocks =
        new ArrayList<>(
            figures(
                period,
                row ->
                    forPublication
                            && register
                                .agency(row.action().orElseThrow().agency())
                                .filter(Agency::isOrganisation)
                                .isPresent()
                        ? "Local organisations"
                        : row.owner(register)));
    if (blocks.isEmpty()) {
      blocks.add(
          PaperBlock.text(PaperBlock.Kind.VERDICT, "There are no figures for this period", ""));
    }
    blocks.add(method(period, ""));
    return blocks;
  }

  static List<PaperBlock> lateBlocks(LateList late, Function<LateItem, List<CountedRow>> sources) {
    return Stream.concat(
            Stream.of(
                PaperBlock.text(
                    PaperBlock.Kind.VERDICT, late.counts().headline(), late.counts().remainder())),
            Stream.of(LateItem.Kind.values())
                .map(
                    kind ->
                        new PaperBlock(
                            PaperBlock.Kind.LATE,
                            kind.heading(),
                            late.ofKind(kind).stream()
                                .map(item -> line(item, sources.apply(item)))
                                .toList(),
                            ""))
                .filter(block -> !block.lines().isEmpty()))
        .toList();
  }

  private static PaperBlock.Line line(LateItem item, List<CountedRow> sources) {
    boolean restricted = item.title().isEmpty();
    return PaperBlock.Line.of(
        sources,
        restricted ? item.source() : item.title(),
        restricted ? "" : item.source(),
        item.owner(),
        item.dates().map(dates -> SHORT_DATE.format(dates.first())).orElse("Not set"),
        item.statusText(),
        item.reason(),
        item.standing() == LateItem.Standing.OVERDUE ? PaperLayout.YES : "No");
  }

  private List<CountedRow> sources(LateItem item) {
    return summaries.includingConflicts().stream()
        .filter(
            row ->
                row.imported()
                    ? item.path().equals(Optional.of(row.path()))
                    : row.reference().equals(item.reference()))
        .limit(1)
        .map(row -> new CountedRow(row, summaries.day()))
        .toList();
  }

  private Optional<PaperBlock> decisions(LateList late) {
    AnsweringGroups groups = new AnsweringGroups(framework());
    WaitingItems waiting =
        WaitingItems.forBoard(
            request,
            new ReviewSummaries(
                summaries.day(),
                summaries.includingConflicts().stream()
                    .filter(isOwn(groups::of))
                    .filter(row -> group.isEmpty() || !isHighlightReport(row))
                    .toList(),
                summaries::access));
    Quotations quotations = Quotations.forPaper(request, summaries);
    List<PaperBlock.Line> lines =
        Stream.concat(
                waiting.decisions().stream()
                    .map(
                        decision ->
                            PaperBlock.Line.of(
                                List.of(new CountedRow(decision.review(), summaries.day())),
                                Sentence.capitalise(decision.unnamed().title()),
                                decision.subject(quotations),
                                decision.unnamed().detail())),
                closures(late))
            .toList();
    int unopened = waiting.countUnopened();
    String note =
        unopened == 0
            ? ""
            : Plural.count(unopened, "item is", "items are")
                + " not shown in this copy. Ask the business unit.";
    return lines.isEmpty() && unopened == 0
        ? Optional.empty()
        : Optional.of(
            new PaperBlock(PaperBlock.Kind.DECISIONS, PaperLayout.DECISIONS, lines, note));
  }

  /** A highlight report is frozen just after it is sent, and must not then list itself. */
  private boolean isHighlightReport(ReviewSummary row) {
    return framework().pathway(row.type()).flatMap(PeriodReportTemplate::of).stream()
        .flatMap(report -> report.sections().stream())
        .anyMatch(section -> section.shows().contains(PeriodReportTemplate.Listing.BOARD_PAPER));
  }

  private Stream<PaperBlock.Line> closures(LateList late) {
    return ClosureDecision.in(late, summaries)
        .map(
            closure ->
                PaperBlock.Line.of(
                    sources(closure.action()),
                    ClosureDecision.TITLE,
                    closure.subject(),
                    closure.detail()));
  }

  private List<PaperBlock> figures(ReportPeriod period, Function<CountedRow, String> owner) {
    Figures all = Figures.of(framework(), summaries, period);
    AnsweringGroups groups = new AnsweringGroups(framework());
    PaperFigures reviews = new PaperFigures(request, all.only(isOwn(groups::of)), blind);
    PaperFigures actions =
        new PaperFigures(
            request,
            all.only(
                isOwn(row -> row.actions().isEmpty() ? Set.of() : groups.ofActions(row, request))),
            blind);
    return Stream.of(
            reviews.timeliness(), reviews.reviews(), actions.actions(owner, group.isPresent()))
        .flatMap(Optional::stream)
        .toList();
  }

  private Predicate<ReviewSummary> isOwn(Function<ReviewSummary, Set<String>> groups) {
    return row -> group.isEmpty() || groups.apply(row).contains(group.get());
  }

  private PaperBlock method(ReportPeriod period, String opening) {
    return PaperBlock.text(
        PaperBlock.Kind.METHOD,
        "How we count",
        opening
            + "The figures cover %s to %s: time limits that were met or missed, and actions that were open at any time."
                .formatted(
                    Sentence.day(period.first()),
                    Sentence.day(
                        period.contains(summaries.day()) ? summaries.day() : period.last()))
            + (blind ? "" : " " + Measure.REVIEWS_UNDER_WAY.definition()));
  }

  private Framework framework() {
    return request.caller().framework();
  }
}
