package org.candour.application.assurance.audit;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.cases.CaseCommandHandler;
import org.candour.application.common.command.AuditCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.RollbackException;
import org.candour.application.common.request.CommandContext;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.ReadKind;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.TextInput;
import org.candour.domain.journal.AuditEvent;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.pathway.AuditQuestion;
import org.candour.domain.pathway.AuditRules;
import org.candour.domain.rule.Reason;
import org.candour.domain.time.AtInstant;
import org.candour.domain.time.OnDate;
import org.candour.engine.audit.Audit;
import org.candour.engine.audit.AuditAnswer;
import org.candour.engine.audit.AuditFields;
import org.candour.engine.audit.AuditSubject;
import org.candour.proof.ByteString;

/** Executes a command on an audit within one transaction. */
record AuditCommandHandler(
    CommandContext context, RequestContext.OpenedCase opened, AuditView view) {
  void execute(AuditCommand command) {
    String review = view.review().review();
    if (command instanceof AuditCommand.AnswerAudit answer) {
      answer(answer);
    } else if (command instanceof AuditCommand.SetAuditQuestions set) {
      setQuestions(
          set.questions().stream().map(this::question).toList(),
          set.grades().stream()
              .map(grade -> TextInput.strip(TextInput.singleLine(grade)))
              .filter(grade -> !grade.isEmpty())
              .toList());
    } else if (command instanceof AuditCommand.CopyAuditQuestions copy) {
      copyQuestions(copy.from());
    } else if (command instanceof AuditCommand.RecordAuditSubject subject) {
      Map<String, Value> details = new HashMap<>();
      AuditFields.put(details, AuditFields.NAME, clean(subject.name()));
      AuditFields.put(details, AuditFields.NUMBER, clean(subject.number()));
      subject
          .born()
          .ifPresent(day -> details.put(AuditFields.BORN, new Value.Moment(new OnDate(day))));
      append(
          new AuditEvent.AuditSubjectRecorded(
              review,
              subject.subject().orElseGet(() -> AuditSubject.nextId(opened.journal().entries())),
              details));
    } else if (command instanceof AuditCommand.RemoveAuditSubject remove) {
      append(new AuditEvent.AuditSubjectRemoved(review, remove.subject()));
      view.agencies()
          .forEach(
              agency ->
                  new AuditForms(context.request(), view)
                      .deleteDraft(agency.id(), remove.subject()));
    } else if (command instanceof AuditCommand.ModerateAudit moderate) {
      Map<String, AuditAnswer> before =
          view.audit().moderation(moderate.agency()).map(Audit.Form::answers).orElse(Map.of());
      append(
          new AuditEvent.AuditModerated(
              review,
              moderate.agency(),
              AuditFields.of(view.audit().questions(), changed(before, moderate.answers()))));
    } else if (command instanceof AuditCommand.RaiseAuditConcern concern) {
      append(
          new AuditEvent.AuditConcernRaised(
              review,
              concern.agency(),
              concern.subject(),
              concern(
                  AuditFields.CONCERN, concern.text(), concern.sharedWith(), concern.sharedOn())));
    } else if (command instanceof AuditCommand.UpdateAuditConcern update) {
      append(
          new AuditEvent.AuditConcernUpdated(
              review,
              update.concern(),
              concern(
                  AuditFields.ACTION, update.action(), update.sharedWith(), update.sharedOn())));
    }
  }

  /** A new question's id comes from its wording, so the same question matches in any audit. */
  private AuditQuestion question(AuditCommand.Asked asked) {
    String text = clean(asked.text());
    Optional<String> known =
        view.audit().questions().stream()
            .filter(
                question ->
                    asked
                        .id()
                        .map(question.id()::equals)
                        .orElseGet(() -> question.text().equals(text)))
            .map(AuditQuestion::id)
            .findFirst();
    return new AuditQuestion(
        known.orElseGet(() -> "q-" + ByteString.utf8(text).sha256().hex().substring(0, 10)),
        text,
        asked.kind());
  }

  private void setQuestions(List<AuditQuestion> questions, List<String> grades) {
    append(
        new AuditEvent.AuditQuestionsSet(
            view.review().review(), AuditFields.of(questions, grades)));
  }

  /** The questions that the policy now requires are added, in their present wording. */
  private void copyQuestions(String reference) {
    AuditView source =
        context
            .request()
            .open(reference)
            .flatMap(other -> AuditView.of(context.request(), other))
            .orElseThrow(
                RollbackException.refusal(
                    Reason.input("from", "Select an audit that you can open.")));
    context.request().logAccess(ReadKind.CASE, source.caseView().id());
    Map<String, AuditQuestion> questions = new LinkedHashMap<>();
    Stream.concat(
            source.audit().questions().stream(),
            view.audit().rules().compulsory().stream().map(AuditRules.Standard::question))
        .forEach(question -> questions.put(question.id(), question));
    setQuestions(
        List.copyOf(questions.values()),
        source.audit().grades().isEmpty() ? view.audit().grades() : source.audit().grades());
  }

  private void answer(AuditCommand.AnswerAudit command) {
    AuditForms forms = new AuditForms(context.request(), view);
    AuditFormView form =
        forms
            .find(command.agency(), command.subject())
            .orElseThrow(() -> RollbackException.notFound("form"));
    Map<String, AuditAnswer> answers = changed(form.answers(), command.answers());
    if (command.restUnavailable()) {
      answers.replaceAll(
          (id, given) ->
              given.answer().isEmpty()
                  ? new AuditAnswer(
                      AuditAnswer.NO_INFORMATION, given.evidence(), given.improvement())
                  : given);
    }
    if (command.send()) {
      if (!command.negativesConfirmed()) {
        queryNegatives(answers);
      }
      send(form, answers);
      forms.deleteDraft(command.agency(), command.subject());
    } else if (form.agency().own() && form.isEditable()) {
      forms.saveDraft(form, answers);
    } else {
      throw RollbackException.refused(
          Reason.authority(
              "Only the agency can save a draft, and only until its answers are moderated."));
    }
  }

  /** A question does not say whether it asks for a count, so only the sender can tell a slip. */
  private void queryNegatives(Map<String, AuditAnswer> answers) {
    List<AuditQuestion> questions = view.audit().questions();
    List<Reason> reasons =
        questions.stream()
            .filter(
                question ->
                    answers.getOrDefault(question.id(), AuditAnswer.BLANK).isNegative(question))
            .map(
                question ->
                    Reason.input(
                        question.id(),
                        "Question "
                            + (questions.indexOf(question) + 1)
                            + " has a negative number. Correct it, or confirm that it is right."))
            .toList();
    RollbackException.refuseIfAny(reasons);
  }

  /** The last form completes the agency's return. What the business unit enters is a report. */
  private void send(AuditFormView form, Map<String, AuditAnswer> answers) {
    String review = view.review().review();
    String agency = form.agency().id();
    List<JournalEvent> events = new ArrayList<>();
    events.add(
        new AuditEvent.AuditFormSent(
            review,
            agency,
            form.subject().id(),
            AuditFields.of(view.audit().questions(), answers)));
    if (form.agency().owes()
        && view.audit().unanswered(agency).stream().allMatch(form.subject()::equals)) {
      events.add(
          new ProgressEvent.StepDone(
              review,
              view.audit().rules().returns(),
              Optional.of(agency),
              Optional.empty(),
              Map.of()));
    }
    CommandOptions options = context.options().forFollowUp();
    if (context.caller().inBusinessUnit()) {
      options = options.reportedAt(new AtInstant(context.now()));
    }
    new CaseCommandHandler(new CommandContext(context.request(), options)).append(opened, events);
  }

  private Map<String, AuditAnswer> changed(
      Map<String, AuditAnswer> before, List<AuditCommand.Given> changes) {
    Map<String, AuditAnswer> answers = new HashMap<>(before);
    for (AuditCommand.Given given : changes) {
      if (view.audit().questions().stream()
          .noneMatch(question -> question.id().equals(given.question()))) {
        throw RollbackException.refused(
            Reason.input(
                "answers", "One of the answers is to a question that this audit does not ask."));
      }
      AuditAnswer old = answers.getOrDefault(given.question(), AuditAnswer.BLANK);
      answers.put(
          given.question(),
          new AuditAnswer(
              given.answer().map(AuditCommandHandler::clean).orElse(old.answer()),
              given.evidence().map(AuditCommandHandler::clean).orElse(old.evidence()),
              given.improvement().map(AuditCommandHandler::clean).orElse(old.improvement())));
    }
    return answers;
  }

  private static Map<String, Value> concern(
      String key, String text, String sharedWith, Optional<LocalDate> sharedOn) {
    Map<String, Value> answers = new HashMap<>();
    AuditFields.put(answers, key, clean(text));
    AuditFields.put(answers, AuditFields.SHARED_WITH, clean(sharedWith));
    sharedOn.ifPresent(
        day -> answers.put(AuditFields.SHARED_ON, new Value.Moment(new OnDate(day))));
    return answers;
  }

  private static String clean(String text) {
    return TextInput.strip(TextInput.multiline(text));
  }

  private void append(JournalEvent event) {
    new CaseCommandHandler(context).append(opened, event);
  }
}
