package org.candour.application.cases.returns;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.application.cases.CaseCommandHandler;
import org.candour.application.cases.files.HeldFile;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.ReturnCommand;
import org.candour.application.common.command.ReturnUploadCommand;
import org.candour.application.common.command.RollbackException;
import org.candour.application.common.request.CommandContext;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.files.FileRepository;
import org.candour.application.common.store.returns.DraftReturnRepository;
import org.candour.application.common.store.returns.ReturnKey;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Option;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.journal.EntryFlag;
import org.candour.domain.journal.FileEvent;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.journal.ReturnEvent;
import org.candour.domain.rule.Reason;
import org.candour.domain.time.AtInstant;
import org.candour.domain.time.EventTime;
import org.candour.domain.time.OnDate;
import org.candour.engine.assessment.UploadedReturn;
import org.candour.engine.protections.RestrictedContent;
import org.candour.engine.validation.Journal;
import org.candour.engine.validation.KnownEntry;

/** Saves an uploaded return within one transaction. */
record ReturnUploadHandler(
    CommandContext context, ReturnView view, ReturnUploadCommand.UploadReturn command) {

  void save(Optional<HeldFile> held) {
    refuse(UploadedReturn.checkAwaited(view.agencyReturn()).stream().toList());
    HeldFile file = held.orElseThrow(() -> RollbackException.refused(ReturnUploadService.EXPIRED));
    refuse(misplacedInput());
    ReturnLocator at = view.locator();
    ProgressEvent.StepDone sent =
        new ProgressEvent.StepDone(
            at.review(), at.step(), Optional.of(at.agency()), response(), answers());
    UploadedReturn.withdrawalOfOriginal(sent, open().journal().entries()).ifPresent(this::append);
    long original = attach(file);
    append(
        new ReturnEvent.ReturnUploaded(
            at.review(),
            at.step(),
            at.agency(),
            original,
            command
                .sender()
                .map(
                    name ->
                        Map.<String, Value>of(
                            ReturnEvent.ReturnUploaded.SENDER, new Value.Text(name)))
                .orElse(Map.of())));
    restrict(original);
    if (view.uploadNeedsApproval()) {
      passToManager(sent);
    } else {
      send(sent);
    }
  }

  /** Finds input that would otherwise be dropped. */
  private List<Reason> misplacedInput() {
    List<Reason> reasons = new ArrayList<>();
    if (!view.isOnBehalf() && (command.sender().isPresent() || command.received().isPresent())) {
      reasons.add(
          Reason.input("sender", "Only the business unit gives a sender and a date received."));
    }
    if (command.manager().isPresent() && !view.uploadNeedsApproval()) {
      reasons.add(Reason.input("manager", "This return does not need a manager’s approval."));
    }
    if (command.answer().isPresent()
        && view.possibleResponses().stream()
            .map(Option::id)
            .noneMatch(command.answer().get()::equals)) {
      reasons.add(Reason.input("answer", "Select one of the types of return listed."));
    }
    view.duty().questions().stream()
        .map(PathwayQuestion::field)
        .filter(
            field ->
                command.answers().containsKey(field.id())
                    && questions().noneMatch(asked -> asked.field().id().equals(field.id())))
        .forEach(
            field ->
                reasons.add(
                    Reason.input(
                            field.id(),
                            "“" + field.label() + "” is not asked for this type of return.")
                        .withRemedy("Change the type of return, or remove the answer.")));
    return reasons;
  }

  private Optional<String> response() {
    return command.answer().or(() -> view.possibleResponses().stream().findFirst().map(Option::id));
  }

  private Stream<PathwayQuestion> questions() {
    return view.askedQuestions().stream()
        .filter(
            question ->
                question.onlyFor().isEmpty() || question.onlyFor().contains(response().orElse("")));
  }

  private Map<String, Value> answers() {
    Map<String, Value> answers = new HashMap<>(view.knownAnswers());
    answers.keySet().retainAll(questions().map(question -> question.field().id()).toList());
    answers.putAll(command.answers());
    answers
        .values()
        .removeIf(
            value -> value.displayText().isBlank() || value.equals(new Value.Rows(List.of())));
    return answers;
  }

  /**
   * If the request is for a document, such as a management review, the file is its next version.
   */
  private long attach(HeldFile file) {
    ReturnLocator at = view.locator();
    long sequence =
        append(
                new FileEvent.FileAttached(
                    Optional.of(at.review()),
                    Optional.of(at.step()),
                    Optional.of(at.agency()),
                    file.stored(),
                    file.answers(),
                    questions()
                        .filter(PathwayQuestion::isUpload)
                        .findFirst()
                        .map(question -> FileEvent.VersionOf.next(question.field().id()))))
            .sequence();
    if (!context
        .repository(FileRepository.class)
        .attach(context.partnership(), file.stored().id(), view.inCase().id(), sequence)) {
      throw RollbackException.refused(ReturnUploadService.EXPIRED);
    }
    return sequence;
  }

  /** Adds to any restriction that the agency has already set. */
  private void restrict(long original) {
    if (command.restricted().isEmpty() && !command.restrictFile()) {
      return;
    }
    Journal journal = open().journal().entries();
    Set<String> questions = new HashSet<>(command.restricted());
    Set<Long> files = new HashSet<>(command.restrictFile() ? Set.of(original) : Set.of());
    RestrictedContent.on(view.agencyReturn(), journal)
        .ifPresent(
            earlier -> {
              questions.addAll(earlier.questions());
              files.addAll(earlier.files());
            });
    files.retainAll(view.agencyReturn().entries(journal).map(KnownEntry::sequence).toList());
    ReturnLocator at = view.locator();
    append(new ReturnEvent.ReturnRestricted(at.review(), at.step(), at.agency(), questions, files));
  }

  /** Replaces the draft, which stays with its author if no manager is named. */
  private void passToManager(ProgressEvent.StepDone sent) {
    ReturnLocator at = view.locator();
    Map<String, Value> draft = new HashMap<>(sent.answers());
    // Every answer gets a new version, so that a manager cannot approve an unseen file.
    view.askedQuestions().stream()
        .map(question -> question.field().id())
        .forEach(id -> draft.putIfAbsent(id, new Value.Text("")));
    sent.answer().ifPresent(id -> draft.put(ReturnView.CHOSEN, new Value.Choice(id)));
    new ReturnCommandHandler(context, open(), at)
        .execute(
            new ReturnCommand.SaveReturn(at.review(), at.step(), at.agency(), draft, view.seen()));
    // A manager who replaces the file becomes its author, and so cannot approve it.
    if (command.manager().isEmpty() && view.approval().isPresent()) {
      throw RollbackException.refused(
          Reason.input("manager", "Select the manager who will approve it."));
    }
    command
        .manager()
        .ifPresent(
            manager ->
                new ReturnApproval(context, open(), at)
                    .requestApproval(
                        new ReturnCommand.RequestManagerApproval(
                            at.review(), at.step(), at.agency(), manager, sent.answer(), Map.of()),
                        view.status()));
  }

  private void send(ProgressEvent.StepDone sent) {
    EventTime received =
        command
            .received()
            .filter(day -> !day.equals(context.today()))
            .<EventTime>map(OnDate::new)
            .orElse(new AtInstant(context.now()));
    JournalEntry entry =
        append(
            sent, view.isOnBehalf() ? context.options().reportedAt(received) : context.options());
    if (!entry.effective()) {
      // A report that breaks a rule is recorded without effect, which would look like success here.
      refuse(
          questions()
              .filter(
                  question ->
                      question.isAnswered(sent.answers())
                          || !UploadedReturn.mayLeaveBlank(question, view.duty()))
              .flatMap(question -> question.validate(sent.answers()).stream())
              .toList());
      throw RollbackException.refused(
          entry.verdict().marks().stream()
              .filter(flag -> flag.kind() == EntryFlag.Kind.BREACH)
              .map(flag -> Reason.integrity("step", flag.says()))
              .toList());
    }
    // The business unit cannot see a draft, so it ends only one that would stay in a manager's
    // tasks.
    DraftReturnRepository drafts = context.repository(DraftReturnRepository.class);
    ReturnKey key = view.locator().of(view.inCase().id());
    if (!view.isOnBehalf() || drafts.findApproval(context.partnership(), key).isPresent()) {
      drafts.remove(context.partnership(), key);
    }
  }

  private static void refuse(List<Reason> reasons) {
    RollbackException.refuseIfAny(reasons);
  }

  private RequestContext.OpenedCase open() {
    return context.openCase(view.locator().reference());
  }

  private JournalEntry append(JournalEvent event) {
    return append(event, context.options().forFollowUp());
  }

  private JournalEntry append(JournalEvent event, CommandOptions options) {
    RequestContext.OpenedCase opened = open();
    return new CaseCommandHandler(
            new CommandContext(context.request(), options, context.fileTexts()))
        .append(opened, event)
        .entries()
        .get(opened.journal().entries().size());
  }
}
