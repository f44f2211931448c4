package org.candour.casework.returns;

import java.util.List;
import java.util.Optional;
import org.candour.casework.command.Command;
import org.candour.casework.command.Outcome;
import org.candour.casework.mail.MailKind;
import org.candour.casework.mail.Telling;
import org.candour.casework.request.Change;
import org.candour.casework.request.Request;
import org.candour.casework.request.Undone;
import org.candour.casework.store.returns.ReturnOf;
import org.candour.casework.store.returns.WordRow;
import org.candour.engine.involved.AskedNow;
import org.candour.engine.progress.StepStanding;
import org.candour.pathway.Owner;
import org.candour.pathway.Step;
import org.candour.proof.Octets;
import org.candour.rule.Reason;
import org.candour.tenancy.PersonId;

/**
 * Handles approval of a return: a manager at the agency approves it before submission, or hands it
 * back.
 */
record AskingForWord(Change change, Request.Opened opened, ReturnAt at) {

  private ReturnOf its() {
    return at.of(opened.row().id());
  }

  private Optional<WordRow> word() {
    return change.tx().halfReturns().word(change.partnership(), its());
  }

  /**
   * Returns the author of the return that the caller was asked to approve, or empty if the caller
   * was not asked.
   */
  Optional<PersonId> writer() {
    return word()
        .filter(row -> row.handedBack().isEmpty() && row.manager().equals(change.person()))
        .map(WordRow::writer);
  }

  void ask(Command.AskForWord it, StepStanding standing) {
    if (!((Step.Obligation) standing.step()).agreedFirst()) {
      throw refused(
          Reason.input("manager", "Nobody has to agree to this answer before it is sent.")
              .toMend("Send it."));
    }
    boolean may =
        new Colleagues(change.request(), opened)
            .of(at.agency()).stream().anyMatch(one -> one.equals(it.manager()));
    if (!may) {
      throw refused(
          Reason.input("manager", "This person cannot agree to it.")
              .toMend(
                  "Choose somebody else of your agency for whom the case opens, and not"
                      + " yourself."));
    }
    put(new WordRow(its(), change.person(), it.manager(), change.now(), it.answer(), none()));
    tell(it.manager());
  }

  private static Optional<Octets> none() {
    return Optional.empty();
  }

  void handBack(Command.HandBackReturn it) {
    WordRow row =
        word()
            .filter(asked -> asked.handedBack().isEmpty())
            .filter(asked -> asked.manager().equals(change.person()))
            .orElseThrow(
                () ->
                    refused(
                        Reason.integrity("step", "Nobody waits for your word on this answer.")
                            .toMend("Look at the page again: it may have been changed.")));
    if (it.reason().isBlank()) {
      throw refused(Reason.input("reason", "Say what is to be changed."));
    }
    put(
        new WordRow(
            row.of(),
            row.writer(),
            row.manager(),
            change.now(),
            row.answer(),
            Optional.of(Octets.utf8(it.reason()))));
    tell(row.writer());
  }

  private void put(WordRow row) {
    change.tx().halfReturns().putWord(change.partnership(), row);
  }

  /** Sends the task assignment email, because the agency's task has passed to this person. */
  private void tell(PersonId person) {
    AskedNow.in(opened.assessment()).stream()
        .filter(asked -> asked.review().equals(at.review()) && asked.step().equals(at.step()))
        .filter(
            asked ->
                asked.owner() instanceof Owner.OfAgency its && its.agency().equals(at.agency()))
        .findFirst()
        .ifPresent(
            asked ->
                Telling.of(change.request())
                    .tell(
                        List.of(person),
                        MailKind.YOURS,
                        opened.row().id(),
                        asked.code(),
                        "word-" + change.now().toEpochMilli()));
  }

  private static Undone refused(Reason reason) {
    return new Undone(new Outcome.Refused<>(List.of(reason)));
  }
}
