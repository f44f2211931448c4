package org.candour.application.reporting.board;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.common.request.RequestContext;
import org.candour.application.reporting.exceptions.ExceptionCounts;
import org.candour.application.reporting.exceptions.ExceptionQuery;
import org.candour.application.reporting.figures.CountedRow;
import org.candour.application.reporting.figures.Measure;
import org.candour.application.reporting.late.ActionOwnership;
import org.candour.application.reporting.late.Boards;
import org.candour.application.reporting.late.LateCounts;
import org.candour.application.reporting.late.LateItem;
import org.candour.application.reporting.late.LateList;
import org.candour.application.reporting.late.LateListQuery;
import org.candour.application.reporting.summary.ReviewSummaries;
import org.candour.application.reporting.summary.ReviewSummaryQuery;
import org.candour.application.reporting.summary.SummaryProjector;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.PeriodReportTemplate;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.rule.Sentence;
import org.candour.domain.time.ReportPeriod;
import org.candour.engine.progress.FirstLimit;
import org.candour.engine.summary.OwingParty;
import org.candour.engine.summary.ReviewSummary;
import org.candour.engine.tasks.Task;

/**
 * Drafts the blocks of a board paper.
 *
 * @param summaries at least the records that are active or late
 * @param blind whether outcomes must be hidden, because the reader is auditing a blind sample
 */
public record PaperDrafter(RequestContext request, ReviewSummaries summaries, boolean blind) {

  /**
   * Returns the position today, followed by the figures for the last 12 months.
   *
   * @param circulated whether it leaves the screen, so that its text is searched for anyone in any
   *     case
   */
  List<PaperBlock> forBoard(boolean circulated) {
    StoredFigures.Year year = new StoredFigures(records()).year(summaries);
    LateListQuery query = new LateListQuery(request);
    LateList late =
        circulated
            ? query.forPaper(Optional.empty())
            : query.forOverview(year.met(), year.dropped(), summaries);
    List<PaperBlock> paper =
        forBoard(circulated, late, year.blocks(), ReportPeriod.yearTo(summaries.day()));
    return year.exceptions().map(counts -> withExceptions(paper, counts)).orElse(paper);
  }

  /** Returns the same, to be circulated, for a year that the summaries cover. */
  List<PaperBlock> forYear(ReportPeriod year) {
    PaperFigures figures = figures(year);
    return withExceptions(
        forBoard(
            true, new LateListQuery(request).forPaper(Optional.empty()), figures.blocks(), year),
        ExceptionCounts.of(figures.figures(), framework()));
  }

  private List<PaperBlock> withExceptions(List<PaperBlock> paper, ExceptionCounts counts) {
    List<PaperBlock> exceptions =
        new ExceptionQuery(request)
            .sinceBoardMet(summaries)
            .map(list -> ExceptionBlocks.of(list, counts))
            .orElse(List.of(ExceptionBlocks.hidden()));
    return Stream.concat(paper.stream(), exceptions.stream()).toList();
  }

  private List<PaperBlock> forBoard(
      boolean circulated, LateList late, List<PaperBlock> figures, ReportPeriod period) {
    Copy copy =
        new Copy(
            Optional.empty(),
            circulated,
            circulated ? "the person who made this copy" : "you",
            circulated && !new ReviewSummaryQuery(request).conflicts().isEmpty());
    return whole(copy, late, figures, period);
  }

  /**
   * Returns a highlight report, which has only one group's work if that is given.
   *
   * @param circulated whether it leaves the screen, so that any of its readers may get this copy
   */
  public List<PaperBlock> forReport(
      ReviewType report, ReportPeriod period, Optional<String> group, boolean circulated) {
    PaperFigures all = figures(period);
    List<PaperBlock> figures =
        group
            .map(
                body ->
                    Stream.of(
                            all.only(
                                    row ->
                                        owns(body, row, type -> FirstLimit.stepsOf(type).stream()))
                                .timeliness(),
                            all
                                .only(
                                    row ->
                                        owns(
                                            body,
                                            row,
                                            type ->
                                                type.steps().stream()
                                                    .filter(Step::signsOffDocument)))
                                .reviews()
                                .stream(),
                            all
                                .only(row -> ActionOwnership.isOverseenBy(body, row, request))
                                .actions()
                                .stream())
                        .flatMap(blocks -> blocks)
                        .toList())
            .orElseGet(all::blocks);
    ReportAudience audience =
        circulated ? ReportAudience.of(request, report) : ReportAudience.ofCaller(request, report);
    Copy copy =
        circulated
            ? new Copy(group, true, "one of this report’s readers", !audience.closed().isEmpty())
            : new Copy(group, true, "you", !new ReviewSummaryQuery(request).conflicts().isEmpty());
    ReviewSummaries shared = audience.narrow(summaries);
    return new PaperDrafter(request, shared, blind)
        .whole(
            copy,
            audience.narrow(new LateListQuery(request).forPaper(group), shared),
            figures,
            period);
  }

  /**
   * Returns the late work that the caller may know of, but that a circulated highlight report
   * leaves out because its case is closed to another reader.
   */
  public List<LateItem> notCirculated(ReviewType report, Optional<String> group) {
    ReportAudience everyone = ReportAudience.of(request, report);
    if (everyone.closed().isEmpty()) {
      return List.of();
    }
    LateList late = new LateListQuery(request).forPaper(group);
    List<LateItem> circulated = everyone.narrow(late, everyone.narrow(summaries)).items();
    ReportAudience caller = ReportAudience.ofCaller(request, report);
    return caller.narrow(late, caller.narrow(summaries)).items().stream()
        .filter(item -> !circulated.contains(item))
        .toList();
  }

  /** Lists and counts the current state of that work, to be read beside the copy that was sent. */
  public List<PaperBlock> besideSentCopy(List<LateItem> items) {
    LateList late = new LateList(summaries.day(), Optional.empty(), items);
    LateCounts counts = late.counts();
    String heading =
        ("Left out of the copy that was sent, as at today. "
                + counts.headline()
                + ". "
                + counts.remainder())
            .strip();
    return new LateBlocks(late, this::sources)
        .all().stream()
            .filter(block -> block.kind() != PaperBlock.Kind.VERDICT)
            .map(block -> new PaperBlock(block.kind(), heading, block.lines(), block.note()))
            .toList();
  }

  /** Returns the figures alone. */
  List<PaperBlock> totals(ReportPeriod period) {
    List<PaperBlock> blocks = new ArrayList<>(shown(figures(period).blocks()));
    if (blocks.isEmpty()) {
      blocks.add(
          PaperBlock.text(PaperBlock.Kind.VERDICT, "There are no figures for this period", ""));
    }
    blocks.add(method(counting(period)));
    return blocks;
  }

  /**
   * Whom a paper is for.
   *
   * @param readers names those whose access limits it
   * @param incomplete whether to say that a case is closed to them
   */
  private record Copy(
      Optional<String> group, boolean circulated, String readers, boolean incomplete) {}

  private List<PaperBlock> whole(
      Copy copy, LateList late, List<PaperBlock> figures, ReportPeriod period) {
    Optional<String> group = copy.group();
    Set<String> boards = Boards.ownerCodes(framework());
    WaitingItems waiting =
        new WaitingItems(
            request,
            summaries,
            owner ->
                group
                    .map(OwingParty.of(owner)::belongsTo)
                    .orElseGet(() -> boards.contains(owner.code())));
    List<WaitingItems.Decision> raised =
        group.map(body -> putToBoard(body, boards)).orElse(List.of());
    List<WaitingItems.Decision> decisions =
        Stream.concat(raised.stream(), waiting.decisionsIn(this::isListed).stream())
            .distinct()
            .toList();
    MatterTitles titles = new MatterTitles(request, summaries, copy.circulated());
    List<AwaitedAnswer> answers = waiting.answers(late, decisions).toList();
    List<FirstPage.Request> requests =
        Stream.of(
                answers.stream().map(this::toDecide),
                decisions.stream()
                    .map(decision -> toDecide(decision, titles, raised.contains(decision))),
                waiting.closures(late).map(this::toDecide))
            .flatMap(Function.identity())
            .toList();
    String deciders =
        Stream.of(
                Stream.of(group.map(this::groupName).orElse("the board")),
                answers.stream().flatMap(answer -> officer(answer.answerer()).stream()),
                decisions.stream().flatMap(decision -> officer(decision.owner()).stream()),
                raised.stream().map(decision -> officer(decision.owner()).orElse("the board")))
            .flatMap(Function.identity())
            .distinct()
            .collect(Collectors.joining(" or "));
    LateList listed = without(decisions, late);

    LateProgress progress = LateProgress.read(request, summaries, listed);
    BiFunction<LateItem, List<LateItem.Line>, String> mainPoint =
        (item, rows) -> progress.of(item).map(words -> words.mainPoint(item, rows)).orElse("");
    List<PaperBlock> blocks =
        new ArrayList<>(new LateBlocks(late, this::sources, mainPoint).listing(listed));
    group.ifPresent(body -> blocks.set(0, withScope(blocks.get(0), body)));
    if (copy.incomplete()) {
      blocks.set(0, withWarning(blocks.get(0), copy.readers()));
    }
    if (copy.circulated()) {
      blocks.add(FirstPage.decisions(deciders, requests));
      blocks.addAll(
          new FirstPage(
                  listed, progress, (item, task) -> isAsked(decisions, item, task), this::sources)
              .lateWork());
      if (group.isEmpty() && !blind) {
        blocks.addAll(new ReportsAwaitingReply(request, summaries).blocks());
      }
    }
    if (!requests.isEmpty()) {
      blocks.add(
          new PaperBlock(
              PaperBlock.Kind.DECISIONS,
              "For " + deciders + " to decide",
              requests.stream().map(FirstPage.Request::listed).toList(),
              ""));
    }
    blocks.addAll(shown(figures));
    blocks.add(
        method(
            group
                    .map(
                        body ->
                            "This report covers only the work that "
                                + groupName(body)
                                + " or its chair owes, all the late work of any review that it lists, the business that it opens, and the actions that come from its meetings or are reported to it. ")
                    .orElse("")
                + "The list of late work covers any year, and any action that was dropped"
                + late.droppedSince()
                    .map(day -> " at or since the meeting on " + Sentence.day(day))
                    .orElse("")
                + ". It leaves out any case that is hidden from "
                + copy.readers()
                + ", either because of a conflict of interest or to keep an audit or a second opinion independent. Late work stays overdue if its date is moved, and a delay does not stop the clock. A line for several actions gives the oldest date."
                + (shown(figures).isEmpty() ? "" : " " + counting(period))));
    return blocks;
  }

  /** Without its scope, a group's verdict would be read as the whole partnership's. */
  private PaperBlock withScope(PaperBlock verdict, String body) {
    return PaperBlock.text(
        verdict.kind(),
        "In the work of " + groupName(body) + ", " + Sentence.uncapitalise(verdict.heading()),
        verdict.note());
  }

  /** The warning is the same whether or not the missing case is late, so it gives nothing away. */
  private static PaperBlock withWarning(PaperBlock verdict, String readers) {
    return PaperBlock.text(
        verdict.kind(),
        verdict.heading(),
        (verdict.note()
                + " This copy may be incomplete, because at least one case is closed to "
                + readers
                + ". Ask the business unit for the full list.")
            .strip());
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

  /** Leaves out what the list of decisions would repeat. A review that is overdue always stays. */
  private static LateList without(List<WaitingItems.Decision> decisions, LateList late) {
    return new LateList(
        late.day(),
        late.droppedSince(),
        late.items().stream()
            .filter(
                item ->
                    (item.kind() == LateItem.Kind.REVIEW
                            && item.standing() != Task.Standing.WAITING)
                        || !item.reason().isEmpty()
                        || !item.tasks().stream().allMatch(task -> isAsked(decisions, item, task)))
            .toList());
  }

  private static boolean isAsked(
      List<WaitingItems.Decision> decisions, LateItem item, LateItem.Line task) {
    return decisions.stream().anyMatch(decision -> decision.covers(item, task));
  }

  private FirstPage.Request toDecide(
      WaitingItems.Decision decision, MatterTitles titles, boolean forBoard) {
    return new FirstPage.Request(
        decision.name(),
        titles.name(decision.review()),
        forOfficer(decision.owner()).orElse(forBoard ? "For the board." : ""),
        decision.when(summaries.day()),
        decision.isOverdue(summaries.day()),
        List.of(new CountedRow(decision.review(), summaries.day())),
        Optional.of(decision.review()).filter(summaries::canOpen).map(ReviewSummary::path));
  }

  private FirstPage.Request toDecide(AwaitedAnswer answer) {
    return new FirstPage.Request(
        answer.task().name(),
        answer.review().label(),
        forOfficer(answer.answerer()).orElse(""),
        answer.when(summaries.day()),
        false,
        sources(answer.review()),
        answer.review().path());
  }

  private FirstPage.Request toDecide(ClosureDecision closure) {
    return new FirstPage.Request(
        ClosureDecision.TITLE,
        closure.subject(),
        closure.detail(),
        "",
        false,
        sources(closure.action()),
        closure.action().path());
  }

  /** Names a chair or the holder of a post, whose decision is not their group's. */
  private Optional<String> officer(OwingParty owner) {
    boolean group =
        framework().bodies().keySet().stream()
            .anyMatch(body -> new Owner.OfBody(body, body).code().equals(owner.code()));
    return group ? Optional.empty() : Optional.of(owner.inSentence(framework()));
  }

  private Optional<String> forOfficer(OwingParty owner) {
    return officer(owner).map(name -> "This is for " + name + " to decide.");
  }

  /** Returns what the board must decide in a group's own business, other than its reports. */
  private List<WaitingItems.Decision> putToBoard(String body, Set<String> boards) {
    return new WaitingItems(request, summaries, owner -> boards.contains(owner.code()))
        .decisionsIn(
            row ->
                isListed(row)
                    && Boards.isOpenedBy(body, row, framework())
                    && framework().pathway(row.type()).flatMap(PeriodReportTemplate::of).isEmpty());
  }

  private boolean isListed(ReviewSummary row) {
    return summaries.access(row) != ReviewSummaries.Access.CONFLICT;
  }

  private String groupName(String body) {
    return new Owner.OfBody(body, request.bodyName(body)).displayText();
  }

  /** Whether a group or its chair owns one of certain steps in a review's type. */
  private boolean owns(
      String body, ReviewSummary review, Function<ReviewType, Stream<Step>> steps) {
    return framework().pathway(review.type()).stream()
        .flatMap(steps)
        .flatMap(step -> Boards.bodyOf(step.owner()))
        .anyMatch(body::equals);
  }

  private PaperFigures figures(ReportPeriod period) {
    return PaperFigures.of(records(), framework(), summaries, period);
  }

  private List<PaperBlock> shown(List<PaperBlock> figures) {
    return blind
        ? Stream.concat(
                figures.stream().filter(block -> block.kind() != PaperBlock.Kind.REVIEWS),
                Stream.of(
                    PaperBlock.text(
                        PaperBlock.Kind.REVIEWS,
                        "Hidden during your blind audit",
                        Measure.HIDDEN_WHILE_BLIND)))
            .toList()
        : figures;
  }

  private String counting(ReportPeriod period) {
    return "The figures cover %s to %s: time limits that were met or missed, and actions that were open at any time. An action is completed when it is signed off, or imported as done."
            .formatted(
                Sentence.day(period.first()),
                Sentence.day(period.contains(summaries.day()) ? summaries.day() : period.last()))
        + (blind ? "" : " " + Measure.REVIEWS_UNDER_WAY.definition());
  }

  private static PaperBlock method(String text) {
    return PaperBlock.text(PaperBlock.Kind.METHOD, "How we count", text);
  }

  private SummaryProjector records() {
    return new ReviewSummaryQuery(request).projector();
  }

  private Framework framework() {
    return request.framework();
  }
}
