package org.candour.web.cases;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.PaperView;
import org.candour.domain.pathway.Paper;
import org.candour.engine.access.MergedTable;
import org.candour.engine.access.PaperSource;
import org.candour.engine.access.PaperStatus;
import org.candour.engine.progress.ReviewName;
import org.candour.engine.referrals.CaseReferral;
import org.candour.engine.text.FrameworkNames;
import org.candour.web.common.form.AnswerLine;

/**
 * View model of a paper.
 *
 * @param about the review that it belongs to
 * @param partly whether some of its sources are withheld from the user
 * @param answers its source answers in the order given; empty if the paper merges entries into a
 *     table
 * @param table the merged entries; empty otherwise
 */
public record PaperPage(
    CaseHeader head,
    PaperLine paper,
    String about,
    boolean partly,
    List<Answers> answers,
    List<Table> table) {

  /** The answers given at one step. */
  public record Answers(
      String name, String from, String outcome, List<AnswerLine> lines, List<Table> chronologies) {}

  /**
   * A table of entries in order.
   *
   * @param heads the column headings
   * @param rows one row per entry
   * @param empty the number of answers that contain no entries
   * @param given each agency's other answers, and the agencies that have not answered
   */
  public record Table(
      List<String> heads, List<List<String>> rows, int empty, List<AnswerLine> given) {}

  static PaperPage of(PaperView view, PaperStatus paperStatus, CaseHeader head) {
    CaseView whole = view.view();
    return new PaperPage(
        head,
        PaperLine.of(paperStatus, ""),
        about(whole, paperStatus),
        view.partly(),
        view.merged().isPresent()
            ? List.of()
            : view.drawn().stream().map(paperSource -> answers(paperSource, whole)).toList(),
        view.merged().stream().map(merged -> table(merged, view, paperStatus)).toList());
  }

  private static String about(CaseView view, PaperStatus paperStatus) {
    return view.assessment().review(paperStatus.review()).map(ReviewName::of).orElse("");
  }

  private static Answers answers(PaperSource paperSource, CaseView view) {
    List<AnswerLine> lines =
        paperSource.lines().stream().map(l -> new AnswerLine(l.label(), l.text())).toList();
    return new Answers(
        paperSource.step().equals(Paper.REFERRAL) ? "The referral" : paperSource.stepName(),
        from(paperSource, view),
        paperSource.outcome().orElse(""),
        lines,
        paperSource.lines().stream()
            .flatMap(line -> line.entries().stream())
            .map(PaperPage::table)
            .toList());
  }

  private static String from(PaperSource paperSource, CaseView view) {
    return paperSource
            .referral()
            .map(CaseReferral::from)
            .or(() -> paperSource.agency().map(id -> FrameworkNames.agency(view.framework(), id)))
            .map(name -> name + ", ")
            .orElse("")
        + paperSource.when();
  }

  private static List<AnswerLine> given(PaperView paper, PaperStatus paperStatus) {
    CaseView view = paper.view();
    Stream<AnswerLine> answered =
        paper.drawn().stream()
            .map(paperSource -> new AnswerLine(from(paperSource, view), summarise(paperSource)));
    Stream<AnswerLine> waited =
        paperStatus.paper().drawnFrom().stream()
            .flatMap(id -> view.assessment().step(paperStatus.review(), id).stream())
            .flatMap(step -> step.awaited().stream())
            .map(agency -> FrameworkNames.agency(view.framework(), agency))
            .map(agency -> new AnswerLine(agency, "Outstanding"));
    return Stream.concat(answered, waited).toList();
  }

  private static String summarise(PaperSource paperSource) {
    Stream<String> lines =
        paperSource.lines().stream().map(line -> line.label() + " " + line.text());
    String all =
        Stream.concat(paperSource.outcome().stream(), lines).collect(Collectors.joining(". "));
    return all.isEmpty() ? "Answered" : all;
  }

  /** Builds the merged table, with an agency column after the date. */
  private static Table table(MergedTable merged, PaperView paper, PaperStatus paperStatus) {
    CaseView view = paper.view();
    int at = merged.by() + 1;
    return new Table(
        insertCell(merged.columns(), at, "Agency"),
        merged.lines().stream()
            .map(
                line ->
                    insertCell(
                        line.cells(),
                        at,
                        line.agency()
                            .map(id -> FrameworkNames.agency(view.framework(), id))
                            .orElse("")))
            .toList(),
        merged.empty(),
        given(paper, paperStatus));
  }

  private static Table table(MergedTable chronology) {
    return new Table(
        chronology.columns(),
        chronology.lines().stream().map(MergedTable.Line::cells).toList(),
        0,
        List.of());
  }

  private static List<String> insertCell(List<String> cells, int at, String cell) {
    List<String> all = new ArrayList<>(cells);
    all.add(at, cell);
    return all;
  }
}
