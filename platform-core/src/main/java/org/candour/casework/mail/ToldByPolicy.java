package org.candour.casework.mail;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.candour.casework.mail.WrittenMail.Line;
import org.candour.casework.request.PartnershipData;
import org.candour.casework.store.CaseRow;
import org.candour.casework.store.mail.OutboxRow;
import org.candour.engine.Engine;
import org.candour.engine.involved.AskedNow;
import org.candour.engine.progress.Assessment;
import org.candour.engine.progress.ReviewStanding;
import org.candour.engine.progress.StepStanding;
import org.candour.journal.StepOf;
import org.candour.pathway.Step;
import org.candour.tenancy.PersonId;
import org.candour.time.Civil;

/**
 * Renders notices and overdue alerts for the recipients named by the policy, who may not be
 * involved in the case. A recipient without access is told whom to ask.
 */
record ToldByPolicy(Instant now) {

  Optional<Line> line(OutboxRow row, CaseRow its, PartnershipData.Loaded loaded) {
    PersonId person = row.person();
    if (Engine.access(loaded.caseFile()).excluded().containsKey(person)) {
      return Optional.empty();
    }
    Optional<Line> line =
        MailKind.of(row.kind()) == MailKind.NOTICE
            ? notice(row, its, loaded)
            : ActionsToTell.isAction(row.about())
                ? action(row.about(), its, loaded)
                : undone(row, its, loaded.assessment());
    if (!Engine.opens(loaded.caseFile(), loaded.assessment(), person).open()) {
      return line.map(ToldByPolicy::closed);
    }
    return Engine.undeclared(loaded.caseFile(), loaded.assessment(), person).isEmpty()
        ? line
        : line.map(
            whole ->
                new Line(whole.what(), inCase(its) + " Make your declarations first.", where(its)));
  }

  private static Line closed(Line line) {
    return new Line(
        line.what(),
        "The case does not open for you. To know more, ask the business unit.",
        List.of("work"));
  }

  /** Renders a notice only while the step is outstanding and the person is still a recipient. */
  private static Optional<Line> notice(OutboxRow row, CaseRow its, PartnershipData.Loaded loaded) {
    StepOf of = Notices.step(row);
    return loaded
        .assessment()
        .review(of.review())
        .flatMap(
            review ->
                review
                    .step(of.step())
                    .filter(step -> !step.isDone())
                    .filter(step -> isFor(row.person(), review, step, loaded))
                    .map(step -> Notices.says(review, step.step())))
        .map(says -> new Line(says, inCase(its), where(its)));
  }

  private static boolean isFor(
      PersonId person, ReviewStanding review, StepStanding step, PartnershipData.Loaded loaded) {
    return step.step() instanceof Step.Obligation duty
        && duty.tells().stream()
            .anyMatch(
                who ->
                    Engine.told(loaded.caseFile(), loaded.assessment(), review, who)
                        .contains(person));
  }

  private Optional<Line> undone(OutboxRow row, CaseRow its, Assessment whole) {
    return AskedNow.in(whole).stream()
        .filter(asked -> asked.code().equals(row.about()))
        .filter(asked -> asked.lastDay().filter(day -> day.isBefore(Civil.dayOf(now))).isPresent())
        .findFirst()
        .map(
            asked ->
                new Line(
                    asked.name(),
                    inCase(its)
                        + " "
                        + asked.lastDay().map(day -> "It was due by " + Civil.words(day)).orElse("")
                        + " from "
                        + asked.owner().said()
                        + ".",
                    where(its)));
  }

  /** Renders an overdue action by number and owner only, without its text. */
  private Optional<Line> action(String about, CaseRow its, PartnershipData.Loaded loaded) {
    String number = ActionsToTell.number(about);
    return loaded
        .assessment()
        .plan()
        .action(ActionsToTell.action(about))
        .filter(action -> action.isOverdue(Civil.dayOf(now)))
        .map(
            action ->
                new Line(
                    "Action " + number + " after a review",
                    inCase(its)
                        + " It was due by "
                        + Civil.words(action.by())
                        + " from "
                        + agency(action.agency(), loaded)
                        + ".",
                    List.of("cases", its.reference(), "actions", number)));
  }

  private String agency(String id, PartnershipData.Loaded loaded) {
    return loaded
        .caseFile()
        .frameworks()
        .on(Civil.dayOf(now))
        .map(framework -> framework.register().agencyName(id))
        .orElse(id);
  }

  private static String inCase(CaseRow its) {
    return "Case " + its.reference() + ".";
  }

  private static List<String> where(CaseRow its) {
    return List.of("cases", its.reference());
  }
}
