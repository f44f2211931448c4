package org.candour.application.reviews.reports;

import static org.candour.application.PanelFixture.done;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.Casework;
import org.candour.application.DecidedCase;
import org.candour.application.cases.CaseCommandHandler;
import org.candour.application.cases.CaseView;
import org.candour.application.common.command.CaseCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.ReportCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.messaging.mail.MailOutbox;
import org.candour.application.messaging.mail.RenderedMail;
import org.candour.document.write.pdf.GeneratedPaper;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ReportEvent;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.ReportTemplate;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.rule.Sentence;
import org.candour.engine.Northshire;
import org.candour.engine.PathwayFixtures;
import org.candour.engine.RecordCopy;
import org.candour.engine.documents.Gaps;
import org.candour.persistence.TestStore;

/** A decided case in the fictional partnership, whose policy has a report with seven headings. */
public record ReportFixture(DecidedCase decided, Framework framework) {

  public static final String REVIEW = "review-1";

  public static ReportFixture on(TestStore db) {
    return new ReportFixture(DecidedCase.on(db), policy());
  }

  static Framework policy() {
    return policy(PathwayFixtures.rapidReview(10), List.of("summary"));
  }

  /** Returns the policy for a type of review, with the facts drafted from these answers. */
  public static Framework policy(ReviewType plain, List<String> facts) {
    ReportTemplate report =
        new ReportTemplate(
            "Outcome report",
            new Owner.Outside("National Panel", true),
            Optional.of("panel@example.org"),
            Optional.of("summary"),
            List.of("what-next"),
            List.of("notice"),
            Optional.empty(),
            Optional.empty(),
            List.of(),
            Map.of(),
            List.of(
                section("details", List.of(ReportTemplate.Listing.CASE_DETAILS), List.of("abuse")),
                section("family", List.of(ReportTemplate.Listing.FAMILY), List.of()),
                section("facts", List.of(), facts),
                section("analysis", List.of(ReportTemplate.Listing.ACTIONS), List.of()),
                section("decision", List.of(ReportTemplate.Listing.DECISION), List.of("reasons")),
                section("agencies", List.of(ReportTemplate.Listing.AGENCIES), List.of()),
                section("deciders", List.of(ReportTemplate.Listing.DECISION_MAKERS), List.of())),
            Optional.empty());
    return Northshire.version(
        1, LocalDate.of(2026, 1, 1), RecordCopy.with(plain, "report", Optional.of(report)));
  }

  private static ReportTemplate.Section section(
      String id, List<ReportTemplate.Listing> shows, List<String> answers) {
    return new ReportTemplate.Section(
        id,
        Sentence.capitalise(id),
        Optional.empty(),
        shows,
        answers,
        List.of("has-" + id),
        false,
        id.equals("decision"));
  }

  public Casework casework() {
    return decided.at().db().casework(framework, decided.at()::now);
  }

  public TenantUser user(String person) {
    return decided.at().user(person);
  }

  CaseView caseView() {
    return casework().cases().view(user("manager"), decided.reference()).orElseThrow();
  }

  List<String> gaps() {
    CaseView view = caseView();
    return Gaps.in(view.assessment(), view.history()).stream().map(Gaps.Gap::description).toList();
  }

  ReportView view(String person) {
    return casework().reports().view(user(person), decided.reference(), REVIEW).orElseThrow();
  }

  Outcome<ReportView> execute(String person, ReportCommand command) {
    return execute(person, command, CommandOptions.now());
  }

  Outcome<ReportView> execute(String person, ReportCommand command, CommandOptions options) {
    return casework().reports().execute(user(person), decided.reference(), command, options);
  }

  void onCase(String person, CaseCommand command) {
    decided.at().onCase(person, decided.reference(), command);
  }

  /** Appends an event that no command of this release makes. */
  void append(String person, JournalEvent event) {
    done(
        casework()
            .reports()
            .runner()
            .onCase(
                user(person),
                decided.reference(),
                new ReportCommand.SubmitReport(REVIEW, Optional.empty()),
                CommandOptions.now(),
                (context, opened) ->
                    new CaseCommandHandler(context).appendAndReload(opened, List.of(event)),
                Optional::empty));
  }

  public Outcome<ReportView> save(String person, String section, String text, long revision) {
    return execute(
        person,
        new ReportCommand.SaveReportSection(
            REVIEW, section, Optional.of(text), revision, Map.of(), false));
  }

  /** Returns the emails that are sent in the next ten minutes. */
  List<RenderedMail> sendEmails() {
    TestStore db = decided.at().db();
    MailOutbox outbox =
        new MailOutbox(db.store(), db.cache(framework), () -> decided.at().now().plusSeconds(600));
    return db.deliver(outbox);
  }

  /** Completes the report and sends it to the chair. Returns the submission. */
  public long submit() {
    done(
        save(
            "manager",
            "analysis",
            "Nothing was shared.",
            view("manager").status().revision("analysis")));
    check("manager");
    return done(execute("manager", new ReportCommand.SubmitReport(REVIEW, Optional.empty())))
        .submission()
        .orElseThrow();
  }

  /** Sends the report to the chair, as a release with this layout did. */
  void submitInLayout(int layout) {
    append(
        "manager",
        new ReportEvent.ReportSubmitted(
            REVIEW, user("director").person(), Optional.of(layout), Optional.empty()));
  }

  /** Confirms any text that the person is asked to check. */
  void check(String person) {
    Optional.of(view(person))
        .filter(ReportView::canCheck)
        .flatMap(ReportView::checkOfAllText)
        .ifPresent(check -> done(execute(person, check)));
  }

  public ReportView signOff() {
    long submission = submit();
    check("director");
    return done(execute("director", new ReportCommand.SignOffReport(REVIEW, submission)));
  }

  GeneratedPaper paper(String person) {
    return casework().reports().paper(user(person), decided.reference(), REVIEW).orElseThrow();
  }
}
