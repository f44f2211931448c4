package org.candour.application.mail;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.candour.application.mail.RenderedMail.Line;
import org.candour.application.request.PartnershipData;
import org.candour.application.store.CaseRow;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.domain.pathway.Step;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;
import org.candour.engine.Engine;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.participants.PendingTask;

/**
 * Renders notices and overdue alerts for the recipients named by the policy, who may not be
 * involved in the case. A recipient without access is told whom to ask.
 */
record PolicyRecipientMailRenderer(Instant now) {

  Optional<Line> line(OutboxRow row, CaseRow caseRow, PartnershipData.Loaded loaded) {
    PersonId person = row.person();
    if (Engine.access(loaded.caseFile()).excluded().containsKey(person)) {
      return Optional.empty();
    }
    Optional<Line> line =
        MailKind.of(row.kind()) == MailKind.NOTICE
            ? notice(row, caseRow, loaded)
            : ActionNotifier.isAction(row.about())
                ? action(row.about(), caseRow, loaded)
                : overdue(row, caseRow, loaded.assessment());
    if (!Engine.checkAccess(loaded.caseFile(), loaded.assessment(), person).open()) {
      return line.map(PolicyRecipientMailRenderer::withoutAccess);
    }
    return Engine.outstandingDeclarations(loaded.caseFile(), loaded.assessment(), person).isEmpty()
        ? line
        : line.map(
            whole ->
                new Line(
                    whole.what(),
                    inCase(caseRow) + " Make your declarations first.",
                    casePath(caseRow)));
  }

  private static Line withoutAccess(Line line) {
    return new Line(
        line.what(),
        "The case does not open for you. To know more, ask the business unit.",
        List.of("work"));
  }

  /** Renders a notice only while the step is outstanding and the person is still a recipient. */
  private static Optional<Line> notice(
      OutboxRow row, CaseRow caseRow, PartnershipData.Loaded loaded) {
    ReviewStepKey of = NoticeQueries.step(row);
    return loaded
        .assessment()
        .review(of.review())
        .flatMap(
            review ->
                review
                    .step(of.step())
                    .filter(step -> !step.isDone())
                    .filter(step -> isFor(row.person(), review, step, loaded))
                    .map(step -> NoticeQueries.topic(review, step.step())))
        .map(says -> new Line(says, inCase(caseRow), casePath(caseRow)));
  }

  private static boolean isFor(
      PersonId person, ReviewStatus review, StepStatus step, PartnershipData.Loaded loaded) {
    return step.step() instanceof Step.Obligation duty
        && duty.tells().stream()
            .anyMatch(
                who ->
                    Engine.recipients(loaded.caseFile(), loaded.assessment(), review, who)
                        .contains(person));
  }

  private Optional<Line> overdue(OutboxRow row, CaseRow caseRow, Assessment whole) {
    return PendingTask.in(whole).stream()
        .filter(asked -> asked.code().equals(row.about()))
        .filter(
            asked -> asked.lastDay().filter(day -> day.isBefore(LondonTime.dayOf(now))).isPresent())
        .findFirst()
        .map(
            asked ->
                new Line(
                    asked.name(),
                    inCase(caseRow)
                        + " "
                        + asked
                            .lastDay()
                            .map(day -> "It was due by " + LondonTime.format(day))
                            .orElse("")
                        + " from "
                        + asked.owner().said()
                        + ".",
                    casePath(caseRow)));
  }

  /** Renders an overdue action by number and owner only, without its text. */
  private Optional<Line> action(String about, CaseRow caseRow, PartnershipData.Loaded loaded) {
    String number = ActionNotifier.number(about);
    return loaded
        .assessment()
        .plan()
        .action(ActionNotifier.action(about))
        .filter(action -> action.isOverdue(LondonTime.dayOf(now)))
        .map(
            action ->
                new Line(
                    "Action " + number + " after a review",
                    inCase(caseRow)
                        + " It was due by "
                        + LondonTime.format(action.by())
                        + " from "
                        + agency(action.agency(), loaded)
                        + ".",
                    List.of("cases", caseRow.reference(), "actions", number)));
  }

  private String agency(String id, PartnershipData.Loaded loaded) {
    return loaded
        .caseFile()
        .frameworks()
        .on(LondonTime.dayOf(now))
        .map(framework -> framework.register().agencyName(id))
        .orElse(id);
  }

  private static String inCase(CaseRow caseRow) {
    return "Case " + caseRow.reference() + ".";
  }

  private static List<String> casePath(CaseRow caseRow) {
    return List.of("cases", caseRow.reference());
  }
}
