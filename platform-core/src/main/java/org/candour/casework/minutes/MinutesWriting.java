package org.candour.casework.minutes;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.casework.command.Command;
import org.candour.casework.command.Outcome;
import org.candour.casework.mail.MailKind;
import org.candour.casework.mail.MinutesToTell;
import org.candour.casework.mail.Telling;
import org.candour.casework.meetings.BodyJournal;
import org.candour.casework.request.Change;
import org.candour.casework.request.Undone;
import org.candour.casework.store.Ids;
import org.candour.casework.store.LostRace;
import org.candour.casework.store.StoredEntry;
import org.candour.casework.store.minutes.MinutesTextRow;
import org.candour.criteria.Value;
import org.candour.engine.meetings.MinutesStanding.Sent;
import org.candour.engine.retention.RetentionStanding;
import org.candour.form.Field;
import org.candour.form.FieldKind;
import org.candour.journal.Entry;
import org.candour.journal.Happening;
import org.candour.journal.Happening.MinutesAnswered;
import org.candour.journal.Happening.MinutesSent;
import org.candour.journal.Subject;
import org.candour.proof.Octets;
import org.candour.rule.Reason;
import org.candour.tenancy.PersonId;

/** Handles the commands that edit, send, confirm or return minutes, each in one transaction. */
record MinutesWriting(Change change, String body, String meeting) {

  private MinutesViews views() {
    return new MinutesViews(change.request(), body, meeting);
  }

  private String subject() {
    return Ids.ofBody(body);
  }

  void carryOut(Command.OnMinutes command) {
    if (command instanceof Command.WriteMinutes it) {
      write(it);
    } else if (command instanceof Command.SendMinutes it) {
      send(it);
    } else {
      answer((Command.AnswerMinutes) command);
    }
  }

  private static Undone refused(Reason reason) {
    return new Undone(new Outcome.Refused<>(List.of(reason)));
  }

  private static Undone notFound() {
    return new Undone(new Outcome.NotFound<>("minutes"));
  }

  /**
   * Saves a part with optimistic locking, so that a colleague's concurrent edit is never silently
   * overwritten.
   */
  private void write(Command.WriteMinutes it) {
    MinutesView view =
        views()
            .of(Optional.of(views().standing().confirmed().size() + 1))
            .filter(MinutesView::writes)
            .orElseThrow(MinutesWriting::notFound);
    MinutesPart part =
        view.part(it.part())
            .orElseThrow(
                () ->
                    refused(
                        Reason.integrity("part", "These minutes show you no such part.")
                            .toMend("Choose one of the parts that they have.")));
    new Field("text", "Notes", Optional.empty(), FieldKind.NARRATIVE, List.of(), true)
        .wrongWith(new Value.Text(it.text()))
        .ifPresent(
            wrong -> {
              throw refused(wrong);
            });
    refuseIfCaseErased(part.id());
    if (!part.mark().equals(it.seen())) {
      throw new Undone(new Outcome.Changed<>(view));
    }
    int number =
        Optional.ofNullable(views().texts().get(part.id())).map(MinutesTextRow::number).orElse(0);
    MinutesTextRow row =
        new MinutesTextRow(
            body,
            meeting,
            part.id(),
            number + 1,
            change.person(),
            change.now(),
            Octets.utf8(it.text().strip()));
    if (!change.tx().minutes().put(change.partnership(), row)) {
      throw new LostRace("this part of the minutes", new IllegalStateException("written before"));
    }
  }

  /** Retention has finished with an erased case, so it would never reach a new note about it. */
  private void refuseIfCaseErased(String part) {
    for (Entry entry : change.data().journal(Subject.ofBody(body), subject()).entries()) {
      if (entry.what() instanceof Happening.ItemListed item
          && item.item().equals(part)
          && RetentionStanding.ended(
                  change.data().caseFile(item.caseId(), change.now()).journal().entries())
              .isPresent()) {
        throw refused(
            Reason.integrity(
                "part", "This case has been erased, so you cannot add notes about it."));
      }
    }
  }

  private void send(Command.SendMinutes it) {
    RecordedMinutes today =
        RecordedMinutes.of(change.request(), body, meeting, Optional.empty())
            .orElseThrow(MinutesWriting::notFound);
    PersonId chair =
        it.chair()
            .or(() -> MinutesViews.chairs(today, change.now()).stream().findFirst())
            .orElseThrow(
                () ->
                    refused(
                        Reason.integrity("chair", "Nobody is there to confirm these minutes.")
                            .toMend("Record who was at the meeting, and who chaired it.")));
    Map<String, MinutesTextRow> rows = views().texts();
    Map<String, String> texts = new HashMap<>(MinutesViews.before(views().standing()));
    rows.forEach((part, row) -> texts.put(part, row.content().utf8()));
    Map<String, Value> answers = new HashMap<>();
    texts.forEach(
        (part, text) -> {
          if (!text.isBlank()) {
            answers.put(part, new Value.Text(text));
          }
        });
    Entry entry =
        new BodyJournal(change, body).add(meeting, new MinutesSent(meeting, chair, answers));
    rows.keySet()
        .forEach(part -> change.tx().minutes().remove(change.partnership(), body, meeting, part));
    waitFor(Optional.of(chair), entry);
  }

  private void answer(Command.AnswerMinutes it) {
    Optional<Sent> sent =
        views().standing().waiting().filter(waiting -> waiting.place() == it.place());
    String hash =
        sent.flatMap(
                waiting ->
                    change.tx().journals().of(change.partnership(), subject()).stream()
                        .filter(entry -> entry.place() == waiting.place())
                        .findFirst())
            .map(StoredEntry::hash)
            .map(Octets::hex)
            .orElse("");
    Entry entry =
        new BodyJournal(change, body)
            .add(
                meeting,
                new MinutesAnswered(
                    meeting,
                    it.place(),
                    hash,
                    it.confirms(),
                    it.reason().isBlank()
                        ? Map.of()
                        : Map.of(MinutesAnswered.REASON, new Value.Text(it.reason()))));
    waitFor(sent.filter(waiting -> !it.confirms()).map(Sent::by), entry);
  }

  /** Puts the minutes on the person's work list and notifies them by email. */
  private void waitFor(Optional<PersonId> person, Entry entry) {
    change.tx().minutes().with(change.partnership(), body, meeting, person);
    Telling.of(change.request())
        .tell(
            person.filter(who -> !who.equals(change.person())).stream().toList(),
            MailKind.YOURS,
            subject(),
            MinutesToTell.about(body, meeting),
            Long.toString(entry.place()));
  }
}
