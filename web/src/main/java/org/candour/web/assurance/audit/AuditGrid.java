package org.candour.web.assurance.audit;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.candour.application.assurance.audit.AuditView;
import org.candour.domain.pathway.AuditQuestion;
import org.candour.engine.audit.Audit;
import org.candour.engine.audit.AuditSubject;
import org.candour.engine.audit.UrgentConcern;
import org.candour.web.common.Link;
import org.candour.web.common.Urls;

/**
 * View model of an audit's results, with a row for each agency. The columns are its subjects, or
 * the graded questions of a self-assessment.
 *
 * @param columnNotes the start of the question under each heading; empty if the columns are
 *     subjects
 * @param gradeShown the question whose grade is shown for each subject; empty if none
 */
public record AuditGrid(
    String progress,
    List<Link> columns,
    List<String> columnNotes,
    List<String> grades,
    List<Row> rows,
    String gradeShown,
    List<Link> otherGrades) {
  private static final int HEADING_WORDS = 8;

  public record Row(Link agency, String status, List<Cell> cells) {}

  /** A form, or one answer in it. The link and the note may be empty. */
  public record Cell(
      String subject,
      String text,
      String href,
      String note,
      boolean outstanding,
      boolean concern) {}

  static AuditGrid of(AuditView view, String gradeWanted) {
    return view.audit().rules().hasSubjects() ? bySubject(view, gradeWanted) : byQuestion(view);
  }

  private static AuditGrid bySubject(AuditView view, String gradeWanted) {
    Audit audit = view.audit();
    List<AuditQuestion> graded = audit.gradedQuestions();
    Optional<AuditQuestion> shown =
        graded.stream()
            .filter(question -> question.id().equals(gradeWanted))
            .findFirst()
            .or(() -> graded.stream().findFirst());
    List<Link> gradeLinks =
        graded.stream()
            .map(
                question ->
                    new Link(
                        "Question " + number(audit, question),
                        AuditUrls.of(view).base()
                            + "?grade="
                            + Urls.encode(question.id())
                            + "#grid",
                        shown.equals(Optional.of(question))))
            .toList();
    return new AuditGrid(
        progress(view),
        audit.subjects().stream().map(subject -> Link.to(subject.label(), "")).toList(),
        List.of(),
        audit.grades(),
        view.agencies().stream()
            .map(agency -> new Row(Link.to(agency.name(), ""), "", forms(view, agency, shown)))
            .toList(),
        shown.map(AuditQuestion::text).orElse(""),
        gradeLinks.size() > 1 ? gradeLinks : List.of());
  }

  private static AuditGrid byQuestion(AuditView view) {
    Audit audit = view.audit();
    AuditUrls urls = AuditUrls.of(view);
    List<AuditQuestion> graded = audit.gradedQuestions();
    return new AuditGrid(
        progress(view),
        graded.stream()
            .map(
                question ->
                    Link.to("Question " + number(audit, question), urls.answers(question.id())))
            .toList(),
        graded.stream().map(question -> opening(question.text())).toList(),
        audit.grades(),
        view.agencies().stream().map(agency -> selfAssessment(view, agency)).toList(),
        "",
        List.of());
  }

  /** Returns a cell's shade, from 0 for the first grade of the scale to 3 for the last. */
  public int shade(Cell cell) {
    int position = grades.indexOf(cell.note().isEmpty() ? cell.text() : cell.note());
    return position <= 0 ? 0 : Math.max(1, Math.round(3f * position / (grades.size() - 1)));
  }

  private static String opening(String question) {
    List<String> words = List.of(question.split("\\s+"));
    return words.size() <= HEADING_WORDS
        ? question
        : String.join(" ", words.subList(0, HEADING_WORDS)) + "…";
  }

  static int number(Audit audit, AuditQuestion question) {
    return audit.questions().indexOf(question) + 1;
  }

  private static String progress(AuditView view) {
    int expected = view.agencies().size() * view.audit().topics().size();
    int outstanding =
        view.agencies().stream()
            .mapToInt(agency -> view.audit().unanswered(agency.id()).size())
            .sum();
    long moderated =
        view.agencies().stream()
            .filter(agency -> view.audit().moderation(agency.id()).isPresent())
            .count();
    return (expected - outstanding)
        + " of "
        + expected
        + " received"
        + (view.audit().rules().hasSubjects() ? "" : ", " + moderated + " moderated");
  }

  /**
   * Returns a cell for each of an agency's forms, with its answer to a graded question if one is
   * given.
   */
  static List<Cell> forms(AuditView view, AuditView.Party agency, Optional<AuditQuestion> grade) {
    List<Cell> cells = new ArrayList<>();
    for (AuditSubject subject : view.audit().topics()) {
      Optional<Audit.Form> form = view.audit().form(agency.id(), subject.id());
      cells.add(
          new Cell(
              subject.title(),
              form.map(sent -> describe(sent, grade)).orElse("Not received"),
              formUrl(view, agency, subject.id()),
              "",
              form.isEmpty(),
              hasOpenConcern(view.audit(), agency, subject)));
    }
    return cells;
  }

  private static String describe(Audit.Form form, Optional<AuditQuestion> grade) {
    if (form.isErased()) {
      return "Erased";
    }
    if (form.isNil()) {
      return "Nil return";
    }
    return grade
        .map(question -> form.to(question).answer())
        .filter(text -> !text.isEmpty())
        .orElse("Received");
  }

  private static boolean hasOpenConcern(Audit audit, AuditView.Party agency, AuditSubject subject) {
    return audit.concerns().stream()
        .filter(UrgentConcern::isOpen)
        .anyMatch(
            concern ->
                concern.agency().equals(agency.id()) && concern.subject().equals(subject.id()));
  }

  /** Empty if there is nothing for the reader to read or fill in. */
  private static String formUrl(AuditView view, AuditView.Party agency, String subject) {
    return view.answersFor(agency) || view.audit().form(agency.id(), subject).isPresent()
        ? AuditUrls.of(view).form(agency.id(), subject)
        : "";
  }

  private static Row selfAssessment(AuditView view, AuditView.Party agency) {
    Optional<Audit.Form> form = view.audit().form(agency.id(), AuditSubject.SELF);
    Optional<Audit.Form> moderation = view.audit().moderation(agency.id());
    List<Cell> cells = new ArrayList<>();
    for (AuditQuestion question : view.audit().gradedQuestions()) {
      String own = form.map(sent -> sent.shown(question).answer()).orElse("");
      String moderated = moderation.map(done -> done.shown(question).answer()).orElse("");
      cells.add(new Cell("", own, "", moderated, false, false));
    }
    String received = moderation.isPresent() ? "Moderated" : "Received";
    return new Row(
        Link.to(agency.name(), formUrl(view, agency, AuditSubject.SELF)),
        form.isPresent() ? received : "Not received",
        cells);
  }
}
