package org.candour.web.assurance.audit;

import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.assurance.audit.AuditView;
import org.candour.application.common.request.Caller;
import org.candour.domain.pathway.AuditQuestion;
import org.candour.domain.rule.Reason;
import org.candour.engine.audit.Audit;
import org.candour.engine.audit.AuditSubject;
import org.candour.engine.audit.UrgentConcern;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.Link;
import org.candour.web.common.Urls;

/**
 * View model of an audit's own page: its set-up, the reader's forms and the results.
 *
 * @param missing what must be added or done before it can be sent
 * @param requestUrl where the business unit asks agencies; empty for others, or until it is ready
 * @param columns the headings of the grid
 * @param columnNotes the start of the question under each heading; empty if the columns are
 *     subjects
 * @param gradeShown the question whose grade the grid shows for each subject; empty if none
 */
public record AuditPage(
    CaseHeader head,
    AuditUrls urls,
    boolean hasSubjects,
    boolean sent,
    boolean edits,
    boolean showsConcerns,
    long openConcerns,
    List<String> missing,
    String requestUrl,
    List<OwnForms> own,
    List<AuditSubject> subjects,
    boolean readsAll,
    String progress,
    List<Link> columns,
    List<String> columnNotes,
    List<String> grades,
    List<Row> grid,
    String gradeShown,
    List<Link> otherGrades,
    List<QuestionSummary> questions) {
  private static final int HEADING_WORDS = 8;

  /**
   * The forms of an agency that the reader answers for.
   *
   * @param resend whether every form is in, but the return has been asked for again
   */
  public record OwnForms(String agency, boolean resend, List<Cell> forms) {}

  /** One agency's row of the grid. */
  public record Row(Link agency, String status, List<Cell> cells) {}

  /** A form, or one answer in it. The link and the note may be empty. */
  public record Cell(
      String subject,
      String text,
      String href,
      String note,
      boolean outstanding,
      boolean concern) {}

  /** A question, with the count for each grade or a sentence about its answers. */
  public record QuestionSummary(
      int number,
      String text,
      String kind,
      String href,
      String summary,
      List<AuditView.GradeCount> counts) {}

  static AuditPage of(AuditView view, String gradeWanted) {
    Audit audit = view.audit();
    AuditUrls urls = AuditUrls.of(view);
    Caller caller = view.caseView().caller();
    boolean hasSubjects = audit.rules().hasSubjects();
    List<AuditQuestion> graded = audit.gradedQuestions();
    Optional<AuditQuestion> shown =
        graded.stream()
            .filter(question -> question.id().equals(gradeWanted))
            .findFirst()
            .or(() -> graded.stream().findFirst())
            .filter(question -> hasSubjects);
    List<String> missing =
        Stream.concat(
                audit.missing().stream(),
                view.review().requestBlockers(audit.rules().returns()).stream()
                    .map(Reason::message))
            .toList();
    return new AuditPage(
        CaseHeader.of(view.caseView(), "/audit"),
        urls,
        hasSubjects,
        audit.isSent(),
        view.lead() && !caller.closed(),
        audit.isSent()
            && (view.lead()
                || !audit.concerns().isEmpty()
                || view.agencies().stream().anyMatch(AuditView.Party::own)),
        audit.concerns().stream().filter(UrgentConcern::isOpen).count(),
        missing,
        caller.inBusinessUnit() && !caller.closed() && missing.isEmpty()
            ? CaseHeader.url(caller, view.caseView().reference())
                + Urls.of("reviews", view.review().review(), "agencies")
                + "?step="
                + Urls.encode(audit.rules().returns())
            : "",
        view.agencies().stream()
            .filter(AuditView.Party::own)
            .map(
                agency ->
                    new OwnForms(
                        agency.name(),
                        agency.owes() && audit.unanswered(agency.id()).isEmpty(),
                        forms(view, agency, Optional.empty())))
            .toList(),
        audit.subjects(),
        view.readsAll(),
        progress(view),
        hasSubjects
            ? audit.subjects().stream().map(subject -> Link.to(subject.label(), "")).toList()
            : graded.stream()
                .map(
                    question ->
                        Link.to("Question " + number(audit, question), urls.answers(question.id())))
                .toList(),
        hasSubjects
            ? List.of()
            : graded.stream().map(question -> opening(question.text())).toList(),
        audit.grades(),
        view.agencies().stream()
            .map(
                agency ->
                    hasSubjects
                        ? new Row(Link.to(agency.name(), ""), "", forms(view, agency, shown))
                        : grades(view, agency))
            .toList(),
        shown.map(AuditQuestion::text).orElse(""),
        shown.isEmpty() || graded.size() == 1
            ? List.of()
            : graded.stream()
                .map(
                    question ->
                        new Link(
                            "Question " + number(audit, question),
                            urls.base() + "?grade=" + Urls.encode(question.id()) + "#grid",
                            shown.get().equals(question)))
                .toList(),
        audit.questions().stream().map(question -> summary(view, question)).toList());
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

  private static int number(Audit audit, AuditQuestion question) {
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

  private static List<Cell> forms(
      AuditView view, AuditView.Party agency, Optional<AuditQuestion> grade) {
    return view.audit().topics().stream()
        .map(
            subject -> {
              Optional<Audit.Form> form = view.audit().form(agency.id(), subject.id());
              return new Cell(
                  subject.title(),
                  form.map(
                          sent ->
                              sent.isNil()
                                  ? "Nil return"
                                  : grade
                                      .map(question -> sent.to(question).answer())
                                      .filter(text -> !text.isEmpty())
                                      .orElse("Received"))
                      .orElse("Not received"),
                  form.isPresent() || view.answersFor(agency)
                      ? AuditUrls.of(view).form(agency.id(), subject.id())
                      : "",
                  "",
                  form.isEmpty(),
                  view.audit().concerns().stream()
                      .anyMatch(
                          concern ->
                              concern.isOpen()
                                  && concern.agency().equals(agency.id())
                                  && concern.subject().equals(subject.id())));
            })
        .toList();
  }

  private static Row grades(AuditView view, AuditView.Party agency) {
    Optional<Audit.Form> form = view.audit().form(agency.id(), AuditSubject.SELF);
    Optional<Audit.Form> moderation = view.audit().moderation(agency.id());
    return new Row(
        Link.to(
            agency.name(),
            form.isPresent() || view.answersFor(agency)
                ? AuditUrls.of(view).form(agency.id(), AuditSubject.SELF)
                : ""),
        form.isEmpty() ? "Not received" : moderation.isPresent() ? "Moderated" : "Received",
        view.audit().gradedQuestions().stream()
            .map(
                question ->
                    new Cell(
                        "",
                        form.map(sent -> sent.to(question).answer()).orElse(""),
                        "",
                        moderation.map(done -> done.to(question).answer()).orElse(""),
                        false,
                        false))
            .toList());
  }

  static QuestionSummary summary(AuditView view, AuditQuestion question) {
    List<AuditView.Reply> replies = view.readsAll() ? view.replies(question) : List.of();
    boolean counted = !replies.isEmpty() && question.kind() == AuditQuestion.Kind.GRADED;
    return new QuestionSummary(
        number(view.audit(), question),
        question.text(),
        question.kind().label(),
        replies.isEmpty() ? "" : AuditUrls.of(view).answers(question.id()),
        replies.isEmpty() || counted ? "" : describe(question, replies),
        counted ? view.counts(question) : List.of());
  }

  private static String describe(AuditQuestion question, List<AuditView.Reply> replies) {
    long none = replies.stream().filter(reply -> reply.own().hasNoInformation()).count();
    String answered =
        (replies.size() - none)
            + " answered"
            + (none == 0 ? "." : ", " + none + " with no information.");
    List<BigDecimal> numbers =
        replies.stream().flatMap(reply -> reply.own().number().stream()).sorted().toList();
    if (question.kind() != AuditQuestion.Kind.NUMERIC || numbers.isEmpty()) {
      return answered;
    }
    BigDecimal median =
        numbers
            .get((numbers.size() - 1) / 2)
            .add(numbers.get(numbers.size() / 2))
            .divide(BigDecimal.valueOf(2));
    return answered
        + " Lowest "
        + numbers.get(0).toPlainString()
        + ", median "
        + median.stripTrailingZeros().toPlainString()
        + ", highest "
        + numbers.get(numbers.size() - 1).toPlainString()
        + ".";
  }
}
