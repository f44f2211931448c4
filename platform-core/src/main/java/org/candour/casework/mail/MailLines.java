package org.candour.casework.mail;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.candour.casework.mail.WrittenMail.Line;
import org.candour.casework.notes.NoteService;
import org.candour.casework.notes.OwnNote;
import org.candour.casework.request.PartnershipData;
import org.candour.casework.store.CaseRow;
import org.candour.casework.store.Store;
import org.candour.casework.store.mail.OutboxRow;
import org.candour.engine.Engine;
import org.candour.engine.access.VisibleCase;
import org.candour.engine.actions.ActionStanding;
import org.candour.engine.involved.ActionOwners;
import org.candour.engine.involved.AskedNow;
import org.candour.engine.progress.Assessment;
import org.candour.engine.progress.CaseFile;
import org.candour.engine.progress.StepStanding;
import org.candour.engine.ruling.Authority;
import org.candour.pathway.Owner;
import org.candour.pathway.ReviewType;
import org.candour.tenancy.PartnershipId;
import org.candour.tenancy.PersonId;
import org.candour.time.Civil;
import org.candour.time.When;

/**
 * Renders the line of an email for an outbox row, from the state of the case at send time. There is
 * no line if the task is done or reassigned, or the recipient has lost access.
 */
record MailLines(PartnershipId p, Store.Tx tx, PartnershipData data, Instant now) {

  Optional<Line> of(OutboxRow row) {
    if (MinutesToTell.isMinutes(row.about())) {
      return new MinutesToTell(new Telling(p, tx, data, now)).line(row);
    }
    if (AccountRequestNotifier.handles(row.about())) {
      return new AccountRequestNotifier(new Telling(p, tx, data, now)).line(row);
    }
    if (MailKind.of(row.kind()) == MailKind.POLICY) {
      return new PolicyToTell(new Telling(p, tx, data, now)).line(row.about());
    }
    return tx.cases().byId(p, row.subject()).flatMap(its -> of(row, its));
  }

  private Optional<Line> of(OutboxRow row, CaseRow its) {
    PartnershipData.Loaded loaded = data.caseFile(its, now);
    CaseFile caseFile = loaded.caseFile();
    Assessment whole = loaded.assessment();
    PersonId person = row.person();
    if (MailKind.of(row.kind()) == MailKind.NOTICE || MailKind.of(row.kind()) == MailKind.UNDONE) {
      return new ToldByPolicy(now).line(row, its, loaded);
    }
    if (ActionsToTell.isAction(row.about())) {
      return action(row, its, loaded);
    }
    if (!Engine.opens(caseFile, whole, person).open()) {
      return Optional.empty();
    }
    if (OwnNote.isOne(row.about())) {
      return task(row, its);
    }
    Authority authority = Authority.at(now, caseFile.frameworks(), caseFile.appointments());
    VisibleCase seen = Engine.seen(caseFile, whole, person);
    return AskedNow.in(whole).stream()
        .filter(asked -> asked.code().equals(row.about()))
        .filter(asked -> MailKind.of(row.kind()) == MailKind.AGENDA || !asked.atMeeting(whole))
        .filter(
            asked ->
                new Telling(p, tx, data, now)
                    .isFor(person, theirs -> asked.isFor(theirs, caseFile, authority, whole)))
        .findFirst()
        .flatMap(
            asked ->
                line(asked, MailKind.of(row.kind()), its, seen)
                    .map(
                        line ->
                            asked.isFor(person, caseFile, authority, whole)
                                ? line
                                : covering(line)));
  }

  private static Line covering(Line line) {
    return new Line(
        line.what(), line.more() + " You cover for somebody who is away.", line.where());
  }

  /** Renders an action that is still assigned to the recipient, identified only by its number. */
  private Optional<Line> action(OutboxRow row, CaseRow its, PartnershipData.Loaded loaded) {
    CaseFile caseFile = loaded.caseFile();
    ActionOwners owners =
        ActionOwners.of(
            caseFile, Authority.at(now, caseFile.frameworks(), caseFile.appointments()));
    Predicate<PersonId> opens =
        person -> Engine.opens(caseFile, loaded.assessment(), person).open();
    String number = ActionsToTell.number(row.about());
    return loaded
        .assessment()
        .plan()
        .action(ActionsToTell.action(row.about()))
        .filter(one -> one.state().isOpen())
        .flatMap(
            one -> {
              boolean own = owners.isFor(row.person(), one, opens.test(row.person()));
              boolean covers =
                  opens.test(row.person())
                      && new Telling(p, tx, data, now)
                          .isFor(
                              row.person(),
                              theirs -> owners.isFor(theirs, one, opens.test(theirs)));
              Line line = line(one, number, its);
              return own
                  ? Optional.of(line)
                  : covers ? Optional.of(covering(line)) : Optional.empty();
            });
  }

  private Line line(ActionStanding one, String number, CaseRow its) {
    return new Line(
        "Action " + number,
        "Case "
            + its.reference()
            + (one.isOverdue(Civil.dayOf(now)) ? ". It was due by " : ". Due by ")
            + Civil.words(one.by())
            + ".",
        List.of("cases", its.reference(), "actions", number));
  }

  /** Renders an open task that the recipient set for themselves, without its text. */
  private Optional<Line> task(OutboxRow row, CaseRow its) {
    return NoteService.of(tx, p, its.id(), row.person()).stream()
        .filter(note -> note.about().equals(row.about()) && note.isOpen())
        .flatMap(note -> note.by().stream())
        .findFirst()
        .map(
            by ->
                new Line(
                    "A task that you set yourself",
                    "Case "
                        + its.reference()
                        + (by.isBefore(Civil.dayOf(now)) ? ". It was due by " : ". Due by ")
                        + Civil.words(by)
                        + ".",
                    List.of("cases", its.reference(), "notes")));
  }

  /**
   * Until the recipient has made their declarations, the line says only that something is waiting.
   */
  private Optional<Line> line(AskedNow asked, MailKind kind, CaseRow its, VisibleCase seen) {
    List<String> where = List.of("cases", its.reference());
    String inCase = "Case " + its.reference() + ".";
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
                        ? toAnswer(where, asked)
                        : where));
  }

  /** Returns the path of the page on which an agency makes its return. */
  private static List<String> toAnswer(List<String> inCase, AskedNow asked) {
    return Stream.concat(
            inCase.stream(), Stream.of("reviews", asked.review(), "steps", asked.step(), "return"))
        .toList();
  }

  private String when(AskedNow asked, MailKind kind, StepStanding step) {
    if (kind == MailKind.AGENDA) {
      return step.planned().map(When::words).map(at -> " Meeting on " + at + ".").orElse("");
    }
    return asked
        .lastDay()
        .map(
            day ->
                (kind == MailKind.LATE || day.isBefore(Civil.dayOf(now))
                        ? " It was due by "
                        : " Due by ")
                    + Civil.words(day)
                    + ".")
        .orElse("");
  }
}
