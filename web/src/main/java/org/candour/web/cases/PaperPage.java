package org.candour.web.cases;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.casework.cases.CaseView;
import org.candour.casework.cases.PaperView;
import org.candour.engine.access.Drawn;
import org.candour.engine.access.Merged;
import org.candour.engine.access.PaperStanding;
import org.candour.pathway.Paper;
import org.candour.web.form.Line;
import org.candour.wording.FrameworkNames;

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
    CaseHead head,
    PaperLine paper,
    String about,
    boolean partly,
    List<Answers> answers,
    List<Table> table) {

  /** The answers given at one step. */
  public record Answers(
      String name, String from, String cameTo, List<Line> lines, List<Table> chronologies) {}

  /**
   * A table of entries in order.
   *
   * @param heads the column headings
   * @param rows one row per entry
   * @param empty the number of answers that contain no entries
   * @param given each agency's other answers, and the agencies that have not answered
   */
  public record Table(List<String> heads, List<List<String>> rows, int empty, List<Line> given) {}

  static PaperPage of(PaperView view, PaperStanding its, CaseHead head) {
    CaseView whole = view.view();
    return new PaperPage(
        head,
        PaperLine.of(its, ""),
        about(whole, its),
        view.partly(),
        view.merged().isPresent()
            ? List.of()
            : view.drawn().stream().map(one -> answers(one, whole)).toList(),
        view.merged().stream().map(merged -> table(merged, view, its)).toList());
  }

  private static String about(CaseView view, PaperStanding its) {
    return view.assessment().review(its.review()).map(review -> review.type().name()).orElse("");
  }

  private static Answers answers(Drawn one, CaseView view) {
    List<Line> lines = one.lines().stream().map(l -> new Line(l.label(), l.words())).toList();
    return new Answers(
        one.step().equals(Paper.REFERRAL) ? "The referral" : one.stepName(),
        from(one, view),
        one.cameTo().orElse(""),
        lines,
        one.lines().stream()
            .flatMap(line -> line.entries().stream())
            .map(PaperPage::table)
            .toList());
  }

  private static String from(Drawn one, CaseView view) {
    return one.agency().map(id -> FrameworkNames.agency(view.framework(), id) + ", ").orElse("")
        + one.happened().words();
  }

  private static List<Line> given(PaperView paper, PaperStanding its) {
    CaseView view = paper.view();
    Stream<Line> answered = paper.drawn().stream().map(one -> new Line(from(one, view), said(one)));
    Stream<Line> waited =
        its.paper().drawnFrom().stream()
            .flatMap(id -> view.assessment().review(its.review()).flatMap(r -> r.step(id)).stream())
            .flatMap(step -> AgencyAnswers.waiting(step, view.framework()))
            .map(agency -> new Line(agency, "No answer yet"));
    return Stream.concat(answered, waited).toList();
  }

  private static String said(Drawn one) {
    Stream<String> lines = one.lines().stream().map(line -> line.label() + " " + line.words());
    String all = Stream.concat(one.cameTo().stream(), lines).collect(Collectors.joining(". "));
    return all.isEmpty() ? "Answered" : all;
  }

  /** Builds the merged table, with an agency column after the date. */
  private static Table table(Merged merged, PaperView paper, PaperStanding its) {
    CaseView view = paper.view();
    int at = merged.by() + 1;
    return new Table(
        with(merged.columns(), at, "Agency"),
        merged.lines().stream()
            .map(
                line ->
                    with(
                        line.cells(),
                        at,
                        line.agency()
                            .map(id -> FrameworkNames.agency(view.framework(), id))
                            .orElse("")))
            .toList(),
        merged.empty(),
        given(paper, its));
  }

  private static Table table(Merged chronology) {
    return new Table(
        chronology.columns(),
        chronology.lines().stream().map(Merged.Line::cells).toList(),
        0,
        List.of());
  }

  private static List<String> with(List<String> cells, int at, String one) {
    List<String> all = new ArrayList<>(cells);
    all.add(at, one);
    return all;
  }
}
