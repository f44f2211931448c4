package org.candour.application.meetings.minutes;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.common.command.MinutesCommand;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.RollbackException;
import org.candour.application.common.disclosure.MaskedEdits;
import org.candour.application.common.request.CommandContext;
import org.candour.application.common.store.Ids;
import org.candour.application.common.store.StoredEntry;
import org.candour.application.common.store.WriteConflictException;
import org.candour.application.common.store.minutes.DraftMinutesRepository;
import org.candour.application.common.store.minutes.MinutesTextRow;
import org.candour.application.meetings.BodyJournal;
import org.candour.application.messaging.mail.ConfirmedMinutesNotifier;
import org.candour.application.messaging.mail.MailEnqueuer;
import org.candour.application.messaging.mail.MailKind;
import org.candour.application.messaging.mail.MinutesMailRenderer;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.journal.AgendaEvent;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalSubject;
import org.candour.domain.journal.MinutesEvent.MinutesAnswered;
import org.candour.domain.journal.MinutesEvent.MinutesSent;
import org.candour.domain.rule.Reason;
import org.candour.domain.rule.Sentence;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.meetings.MinutesConfirmers;
import org.candour.engine.meetings.MinutesStatus.Submission;
import org.candour.engine.retention.RetentionStatus;
import org.candour.proof.ByteString;

/** Handles the commands that edit, send, confirm or return minutes, each in one transaction. */
record MinutesCommandHandler(CommandContext context, String body, String meeting) {

  private MinutesViewBuilder views() {
    return new MinutesViewBuilder(context.request(), body, meeting);
  }

  private String subject() {
    return Ids.ofBody(body);
  }

  void execute(MinutesCommand command) {
    if (command instanceof MinutesCommand.WriteMinutes writeMinutes) {
      write(writeMinutes);
    } else if (command instanceof MinutesCommand.SendMinutes sendMinutes) {
      send(sendMinutes);
    } else {
      answer((MinutesCommand.AnswerMinutes) command);
    }
  }

  private static RollbackException notFound() {
    return RollbackException.notFound("minutes");
  }

  /**
   * Saves a part with optimistic locking, so that a colleague's concurrent edit is never silently
   * overwritten.
   */
  private void write(MinutesCommand.WriteMinutes writeMinutes) {
    MinutesView view =
        views()
            .of(Optional.of(views().status().confirmed().size() + 1))
            .filter(MinutesView::canEdit)
            .orElseThrow(MinutesCommandHandler::notFound);
    MinutesPart part =
        view.part(writeMinutes.part())
            .orElseThrow(
                RollbackException.refusal(
                    Reason.integrity("part", "That section is not in these minutes.")
                        .withRemedy("Select a section of the minutes.")));
    RollbackException.refuseIfAny(
        Field.ofPersonal("text", "Notes", FieldKind.NARRATIVE)
            .validate(new Value.Text(writeMinutes.text())));
    Optional<String> caseId = caseOf(part.id());
    caseId.ifPresent(this::refuseIfErased);
    if (!part.versionTag().equals(writeMinutes.seen())) {
      throw new RollbackException(new Outcome.Changed<>(view));
    }
    Optional<MinutesTextRow> draft = Optional.ofNullable(views().texts().get(part.id()));
    int number = draft.map(MinutesTextRow::number).orElse(0);
    String stored =
        draft
            .map(earlier -> earlier.content().utf8())
            .orElseGet(
                () ->
                    MinutesViewBuilder.lastSentTexts(views().status()).getOrDefault(part.id(), ""));
    String typed = writeMinutes.text().strip();
    String text =
        caseId
            .map(id -> new MaskedEdits(context.request(), id).restore(typed, stored))
            .orElse(typed);
    caseId.ifPresent(id -> context.data().savedTexts().addDraft(id, typed));
    MinutesTextRow row =
        new MinutesTextRow(
            body,
            meeting,
            part.id(),
            number + 1,
            context.person(),
            context.now(),
            ByteString.utf8(text));
    if (!context.repository(DraftMinutesRepository.class).put(context.partnership(), row)) {
      throw new WriteConflictException(
          "this part of the minutes", new IllegalStateException("written before"));
    }
  }

  private Optional<String> caseOf(String part) {
    return context.data().journal(JournalSubject.ofBody(body), subject()).entries().stream()
        .flatMap(
            entry ->
                entry.event() instanceof AgendaEvent.ItemListed item && item.item().equals(part)
                    ? Stream.of(item.caseId())
                    : Stream.empty())
        .findFirst();
  }

  /** Retention has finished with an erased case, so it would never reach a new note about it. */
  private void refuseIfErased(String caseId) {
    if (RetentionStatus.ended(context.load(caseId).journal().entries()).isPresent()) {
      throw RollbackException.refused(
          Reason.integrity("part", "This case has been erased, so you cannot add notes about it."));
    }
  }

  private void send(MinutesCommand.SendMinutes sendMinutes) {
    MinutesGenerator generator =
        MinutesGenerator.ofDraft(context.request(), body, meeting)
            .orElseThrow(MinutesCommandHandler::notFound);
    List<PersonId> confirmers = views().confirmers(generator);
    PersonId chair =
        sendMinutes
            .chair()
            .or(() -> confirmers.stream().findFirst())
            .orElseThrow(
                RollbackException.refusal(
                    Reason.integrity(
                            "chair", "There is no chair or member to confirm these minutes.")
                        .withRemedy("Record the attendance and the chair first.")));
    Map<String, MinutesTextRow> rows = views().texts();
    Map<String, String> texts = new HashMap<>(MinutesViewBuilder.lastSentTexts(views().status()));
    rows.forEach((part, row) -> texts.put(part, row.content().utf8()));
    Map<String, Value> answers = new HashMap<>();
    texts.forEach(
        (part, text) -> {
          if (!text.isBlank()) {
            answers.put(part, new Value.Text(text));
          }
        });
    // An empty note records that a standing item was in the draft, so that the chair gets it too.
    generator.business().agenda().stream()
        .filter(item -> !item.item().isTouched())
        .forEach(item -> answers.putIfAbsent(item.item().id(), new Value.Text("")));
    answers.put(MinutesSent.LAYOUT, new Value.Whole(MinutesLayout.CURRENT.number()));
    MinutesSent sent = new MinutesSent(meeting, chair, answers);
    JournalEntry entry = new BodyJournal(context, body).add(meeting, sent);
    if (!confirmers.contains(chair)) {
      throw RollbackException.refused(MinutesConfirmers.refusal());
    }
    rows.keySet()
        .forEach(
            part ->
                context
                    .repository(DraftMinutesRepository.class)
                    .remove(context.partnership(), body, meeting, part));
    assignTo(Optional.of(chair), entry);
  }

  private void requireReadable() {
    Optional<MinutesView> unreadable =
        views()
            .of(Optional.empty())
            .filter(view -> view.confirms() && !view.omissions().allowConfirmation());
    if (unreadable.isPresent()) {
      List<String> undeclared = unreadable.get().omissions().undeclared();
      throw RollbackException.refused(
          Reason.integrity("minutes", "You cannot confirm minutes that you cannot read in full.")
              .withRemedy(
                  undeclared.isEmpty()
                      ? "Return them, so that the business unit can send them to another member."
                      : "Declare any interests in " + Sentence.and(undeclared) + " first."));
    }
  }

  private void answer(MinutesCommand.AnswerMinutes answerMinutes) {
    if (answerMinutes.confirms()) {
      requireReadable();
    }
    Optional<Submission> sent =
        views()
            .status()
            .waiting()
            .filter(waiting -> waiting.sequence() == answerMinutes.sequence());
    String hash =
        sent.flatMap(
                waiting ->
                    context.tx().journals().of(context.partnership(), subject()).stream()
                        .filter(entry -> entry.sequence() == waiting.sequence())
                        .findFirst())
            .map(StoredEntry::hash)
            .map(ByteString::hex)
            .orElse("");
    JournalEntry entry =
        new BodyJournal(context, body)
            .add(
                meeting,
                new MinutesAnswered(
                    meeting,
                    answerMinutes.sequence(),
                    hash,
                    answerMinutes.confirms(),
                    answerMinutes.reason().isBlank()
                        ? Map.of()
                        : Map.of(MinutesAnswered.REASON, new Value.Text(answerMinutes.reason()))));
    assignTo(sent.filter(waiting -> !answerMinutes.confirms()).map(Submission::by), entry);
    if (answerMinutes.confirms()) {
      new MinutedDuties(context, body, meeting).complete();
      new ConfirmedMinutesNotifier(MailEnqueuer.of(context.request()))
          .enqueue(body, meeting, views().status().confirmed().size());
    }
  }

  /** Puts the minutes on the person's work list and notifies them by email. */
  private void assignTo(Optional<PersonId> person, JournalEntry entry) {
    context
        .repository(DraftMinutesRepository.class)
        .assignTo(context.partnership(), body, meeting, person);
    MailEnqueuer.of(context.request())
        .enqueue(
            person.filter(personId -> !personId.equals(context.person())).stream().toList(),
            MailKind.YOURS,
            subject(),
            MinutesMailRenderer.outboxKey(body, meeting),
            Long.toString(entry.sequence()));
  }
}
