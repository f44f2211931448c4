package org.candour.application.cases.returns;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.cases.CaseCommandHandler;
import org.candour.application.cases.ReturnReadCheck;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.ReturnCommand;
import org.candour.application.common.command.RollbackException;
import org.candour.application.common.journal.JournalFormat;
import org.candour.application.common.request.CommandContext;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.returns.DraftAnswerRow;
import org.candour.application.common.store.returns.DraftReturnRepository;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.ChronologyDates;
import org.candour.domain.form.Field;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.journal.CorrectionEvent.Corrected;
import org.candour.domain.journal.ProgressEvent.StepDone;
import org.candour.domain.pathway.Step;
import org.candour.domain.rule.Reason;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.family.SeenSubjects;
import org.candour.engine.validation.KnownEntry;
import org.candour.proof.ByteString;

/** Saves, submits or withdraws a return within one transaction. */
record ReturnCommandHandler(
    CommandContext context, RequestContext.OpenedCase opened, ReturnLocator at) {

  private ReturnViewBuilder views() {
    return new ReturnViewBuilder(context.request(), opened);
  }

  private StepStatus stepStatus() {
    return views().stepStatus(at).orElseThrow(() -> RollbackException.notFound("return"));
  }

  void execute(ReturnCommand command) {
    StepStatus status = stepStatus();
    if (command instanceof ReturnCommand.SaveReturn saveReturn) {
      requireNotSent();
      save(saveReturn, status);
    } else if (command instanceof ReturnCommand.SendReturn sendReturn) {
      send(sendReturn, (Step.Obligation) status.step());
    } else if (command instanceof ReturnCommand.RequestManagerApproval askForWord) {
      requireNotSent();
      requireUnchanged(askForWord.seen());
      new ReturnApproval(context, opened, at).requestApproval(askForWord, status);
    } else if (command instanceof ReturnCommand.HandBackReturn handBackReturn) {
      requireNotSent();
      new ReturnApproval(context, opened, at).sendBack(handBackReturn);
    } else {
      withdraw();
    }
  }

  private static RollbackException refused(Reason reason) {
    return RollbackException.refused(reason);
  }

  private void requireNotSent() {
    if (views().entry(at).isPresent()) {
      throw refused(
          Reason.integrity("step", "Your agency has already sent this return.")
              .withRemedy("Withdraw it if you need to change it."));
    }
  }

  /**
   * Saves with optimistic locking on each answer, so that a colleague's concurrent edit is never
   * overwritten unseen.
   */
  private void save(ReturnCommand.SaveReturn saveReturn, StepStatus status) {
    Map<String, Field> asked =
        status.step().questions().stream()
            .map(PathwayQuestion::field)
            .collect(Collectors.toMap(Field::id, field -> field, (a, b) -> a));
    SeenSubjects.validate(saveReturn.answers(), opened.journal().entries())
        .forEach(reason -> fail(refused(reason)));
    Map<String, Integer> stored = versions();
    saveReturn
        .answers()
        .forEach(
            (id, value) -> {
              if (id.equals(ReturnView.CHOSEN)) {
                choose(value, (Step.Obligation) status.step());
                return;
              }
              if (!asked.containsKey(id)) {
                throw refused(Reason.input(id, "This return has no question “" + id + "”."));
              }
              if (!isBlank(value)) {
                asked
                    .get(id)
                    .validate(value)
                    .or(
                        () ->
                            ChronologyDates.validate(
                                asked.get(id), value, held(id), context.today()))
                    .map(ReturnCommandHandler::refused)
                    .ifPresent(this::fail);
              }
              int before = stored.getOrDefault(id, 0);
              if (before != saveReturn.seen().getOrDefault(id, 0) || !put(id, before + 1, value)) {
                throw new RollbackException(new Outcome.Changed<>(at));
              }
            });
  }

  /** Returns the draft's answer to a question. It is read only if the stream is. */
  private Stream<Value> held(String question) {
    return Stream.of(at)
        .flatMap(draft -> views().saved(draft).stream())
        .filter(row -> row.field().equals(question))
        .map(row -> JournalFormat.readValue(row.content().array()));
  }

  /** Last write wins, because the sender sees the chosen answer before submitting the return. */
  private void choose(Value response, Step.Obligation duty) {
    if (duty.answers().stream()
        .noneMatch(option -> response.equals(new Value.Choice(option.id())))) {
      throw refused(Reason.input("answer", "Select one of the responses listed."));
    }
    put(ReturnView.CHOSEN, views().chosen(at).map(DraftAnswerRow::number).orElse(0) + 1, response);
  }

  /** Returns the version number of each draft answer. */
  private Map<String, Integer> versions() {
    return views().saved(at).stream()
        .collect(Collectors.toMap(DraftAnswerRow::field, DraftAnswerRow::number));
  }

  private void fail(RollbackException rollback) {
    throw rollback;
  }

  private static boolean isBlank(Value value) {
    return value instanceof Value.Text text && text.text().isBlank();
  }

  private boolean put(String field, int number, Value value) {
    return context
        .repository(DraftReturnRepository.class)
        .put(
            context.partnership(),
            at.of(opened.row().id()),
            new DraftAnswerRow(
                field,
                number,
                context.person(),
                context.now(),
                ByteString.of(JournalFormat.writeValue(value))));
  }

  /**
   * Appends the return to the journal and deletes the draft. A response that is complete in itself
   * leaves colleagues' draft answers in place, unless the step requires approval.
   */
  private void send(ReturnCommand.SendReturn sendReturn, Step.Obligation duty) {
    boolean selfContained = sendReturn.answer().filter(duty::needsNoDetails).isPresent();
    if (!selfContained) {
      requireUnchanged(sendReturn.seen());
    }
    new CaseCommandHandler(context)
        .append(
            opened,
            new StepDone(
                at.review(),
                at.step(),
                Optional.of(at.agency()),
                sendReturn.answer(),
                sendReturn.answers(),
                new ReturnApproval(context, opened, at).writer(),
                Optional.empty()));
    if (!selfContained || duty.agreedFirst()) {
      context
          .repository(DraftReturnRepository.class)
          .remove(context.partnership(), at.of(opened.row().id()));
    }
  }

  /**
   * Rolls back if a colleague has changed the draft since the user read it, so that unseen changes
   * are never submitted or passed on for approval.
   */
  private void requireUnchanged(Map<String, Integer> seen) {
    if (!versions().equals(seen)) {
      throw new RollbackException(new Outcome.Changed<>(at));
    }
  }

  /**
   * Withdraws the return and restores its answers as a draft. The submission remains in the audit
   * trail.
   */
  private void withdraw() {
    KnownEntry sent =
        views()
            .entry(at)
            .orElseThrow(
                () ->
                    refused(
                        Reason.integrity("step", "There is no return to withdraw.")
                            .withRemedy("Reload the page. A colleague may have withdrawn it.")));
    new ReturnReadCheck(context.request(), opened, at.review())
        .requireUnread(sent.entry(), at.agency());
    new CaseCommandHandler(context)
        .withdraw(opened.row(), opened.journal(), Corrected.withdrawalOf(sent.sequence()));
    restore(new HashMap<>(sent.event().answers()));
  }

  private void restore(Map<String, Value> answers) {
    Map<String, Integer> stored = versions();
    answers.forEach(
        (field, value) -> {
          if (!stored.containsKey(field)
              && !(value.open() instanceof Value.Erased)
              && !(value.open() instanceof Value.Document)) {
            put(field, 1, value.open());
          }
        });
  }
}
