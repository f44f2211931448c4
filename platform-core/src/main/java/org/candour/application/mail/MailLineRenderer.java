package org.candour.application.mail;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.candour.application.mail.RenderedMail.Line;
import org.candour.application.notes.NoteService;
import org.candour.application.notes.PrivateNote;
import org.candour.application.request.PartnershipData;
import org.candour.application.store.CaseRow;
import org.candour.application.store.Store;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.EventTime;
import org.candour.domain.time.LondonTime;
import org.candour.engine.Engine;
import org.candour.engine.access.VisibleCase;
import org.candour.engine.actions.ActionOwners;
import org.candour.engine.assessment.ActionStatus;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.participants.PendingTask;
import org.candour.engine.validation.Authority;

/**
 * Renders the line of an email for an outbox row, from the state of the case at send time. There is
 * no line if the task is done or reassigned, or the recipient has lost access.
 */
record MailLineRenderer(PartnershipId p, Store.Tx tx, PartnershipData data, Instant now) {

  Optional<Line> of(OutboxRow row) {
    if (MinutesMailRenderer.isMinutes(row.about())) {
      return new MinutesMailRenderer(new MailEnqueuer(p, tx, data, now)).line(row);
    }
    if (AccountRequestNotifier.handles(row.about())) {
      return new AccountRequestNotifier(new MailEnqueuer(p, tx, data, now)).line(row);
    }
    if (MailKind.of(row.kind()) == MailKind.POLICY) {
      return new PolicyNotifier(new MailEnqueuer(p, tx, data, now)).line(row.about());
    }
    return tx.cases().byId(p, row.subject()).flatMap(caseRow -> of(row, caseRow));
  }

  private Optional<Line> of(OutboxRow row, CaseRow caseRow) {
    PartnershipData.Loaded loaded = data.caseFile(caseRow, now);
    CaseFile caseFile = loaded.caseFile();
    Assessment whole = loaded.assessment();
    PersonId person = row.person();
    if (MailKind.of(row.kind()) == MailKind.NOTICE || MailKind.of(row.kind()) == MailKind.UNDONE) {
      return new PolicyRecipientMailRenderer(now).line(row, caseRow, loaded);
    }
    if (ActionNotifier.isAction(row.about())) {
      return action(row, caseRow, loaded);
    }
    if (!Engine.checkAccess(caseFile, whole, person).open()) {
      return Optional.empty();
    }
    if (PrivateNote.isNoteKey(row.about())) {
      return task(row, caseRow);
    }
    Authority authority = Authority.at(now, caseFile.frameworks(), caseFile.appointments());
    VisibleCase seen = Engine.visibleTo(caseFile, whole, person);
    return PendingTask.in(whole).stream()
        .filter(asked -> asked.code().equals(row.about()))
        .filter(asked -> MailKind.of(row.kind()) == MailKind.AGENDA || !asked.atMeeting(whole))
        .filter(
            asked ->
                new MailEnqueuer(p, tx, data, now)
                    .isFor(person, assignee -> asked.isFor(assignee, caseFile, authority, whole)))
        .findFirst()
        .flatMap(
            asked ->
                line(asked, MailKind.of(row.kind()), caseRow, seen)
                    .map(
                        line ->
                            asked.isFor(person, caseFile, authority, whole)
                                ? line
                                : withCoverNote(line)));
  }

  private static Line withCoverNote(Line line) {
    return new Line(
        line.what(), line.more() + " You cover for somebody who is away.", line.where());
  }

  /** Renders an action that is still assigned to the recipient, identified only by its number. */
  private Optional<Line> action(OutboxRow row, CaseRow caseRow, PartnershipData.Loaded loaded) {
    CaseFile caseFile = loaded.caseFile();
    ActionOwners owners =
        ActionOwners.of(
            caseFile, Authority.at(now, caseFile.frameworks(), caseFile.appointments()));
    Predicate<PersonId> opens =
        person -> Engine.checkAccess(caseFile, loaded.assessment(), person).open();
    String number = ActionNotifier.number(row.about());
    return loaded
        .assessment()
        .plan()
        .action(ActionNotifier.action(row.about()))
        .filter(action -> action.state().isOpen())
        .flatMap(
            action -> {
              boolean own = owners.isAssignedTo(row.person(), action, opens.test(row.person()));
              boolean covers =
                  opens.test(row.person())
                      && new MailEnqueuer(p, tx, data, now)
                          .isFor(
                              row.person(),
                              assignee ->
                                  owners.isAssignedTo(assignee, action, opens.test(assignee)));
              Line line = line(action, number, caseRow);
              return own
                  ? Optional.of(line)
                  : covers ? Optional.of(withCoverNote(line)) : Optional.empty();
            });
  }

  private Line line(ActionStatus action, String number, CaseRow caseRow) {
    return new Line(
        "Action " + number,
        "Case "
            + caseRow.reference()
            + (action.isOverdue(LondonTime.dayOf(now)) ? ". It was due by " : ". Due by ")
            + LondonTime.format(action.by())
            + ".",
        List.of("cases", caseRow.reference(), "actions", number));
  }

  /** Renders an open task that the recipient set for themselves, without its text. */
  private Optional<Line> task(OutboxRow row, CaseRow caseRow) {
    return NoteService.of(tx, p, caseRow.id(), row.person()).stream()
        .filter(note -> note.about().equals(row.about()) && note.isOpen())
        .flatMap(note -> note.by().stream())
        .findFirst()
        .map(
            by ->
                new Line(
                    "A task that you set yourself",
                    "Case "
                        + caseRow.reference()
                        + (by.isBefore(LondonTime.dayOf(now)) ? ". It was due by " : ". Due by ")
                        + LondonTime.format(by)
                        + ".",
                    List.of("cases", caseRow.reference(), "notes")));
  }

  /**
   * Until the recipient has made their declarations, the line says only that something is waiting.
   */
  private Optional<Line> line(PendingTask asked, MailKind kind, CaseRow caseRow, VisibleCase seen) {
    List<String> where = List.of("cases", caseRow.reference());
    String inCase = "Case " + caseRow.reference() + ".";
    if (!seen.toDeclare().isEmpty()) {
      return Optional.of(
          new Line("Something waits for you", inCase + " Make your declarations first.", where));
    }
    return seen.assessment()
        .review(asked.review())
        .flatMap(review -> review.step(asked.step()))
        .map(
            step ->
                new Line(
                    asked.name(),
                    inCase + when(asked, kind, step),
                    step.step().owner() instanceof Owner.ByAgency
                            && !asked.review().equals(ReviewType.OF_CASE)
                        ? returnPath(where, asked)
                        : where));
  }

  /** Returns the path of the page on which an agency makes its return. */
  private static List<String> returnPath(List<String> inCase, PendingTask asked) {
    return Stream.concat(
            inCase.stream(), Stream.of("reviews", asked.review(), "steps", asked.step(), "return"))
        .toList();
  }

  private String when(PendingTask asked, MailKind kind, StepStatus step) {
    if (kind == MailKind.AGENDA) {
      return step.planned().map(EventTime::words).map(at -> " Meeting on " + at + ".").orElse("");
    }
    return asked
        .lastDay()
        .map(
            day ->
                (kind == MailKind.LATE || day.isBefore(LondonTime.dayOf(now))
                        ? " It was due by "
                        : " Due by ")
                    + LondonTime.format(day)
                    + ".")
        .orElse("");
  }
}
