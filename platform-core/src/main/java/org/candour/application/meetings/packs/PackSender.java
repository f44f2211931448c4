package org.candour.application.meetings.packs;

import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.cases.CaseCommandHandler;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.PackCommand;
import org.candour.application.common.command.RollbackException;
import org.candour.application.common.request.CommandContext;
import org.candour.application.common.request.LoadedCase;
import org.candour.application.common.request.PartnershipData;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.CaseRow;
import org.candour.application.meetings.BodyJournal;
import org.candour.application.meetings.MeetingView;
import org.candour.application.messaging.mail.MailEnqueuer;
import org.candour.application.messaging.mail.PackNotifier;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.journal.EntryBasis;
import org.candour.domain.journal.JournalSubject;
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.pathway.MeetingTask;
import org.candour.domain.pathway.Step;
import org.candour.domain.rule.Reason;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.tenancy.PersonNames;
import org.candour.engine.AccessEngine;
import org.candour.engine.Engine;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.meetings.BodyFile;
import org.candour.engine.meetings.Invitees;
import org.candour.engine.meetings.MeetingStatus;
import org.candour.engine.referrals.CaseReferrals;
import org.candour.engine.tasks.PackTask;
import org.candour.engine.validation.Authority;

/** Sends a meeting's packs to its members, and completes the tasks that the policy ties to that. */
record PackSender(RequestContext request, PackTarget.OfMeeting target, PackPreparer preparer) {

  private MeetingView meeting() {
    return preparer.content().atMeeting().orElseThrow();
  }

  /** An outstanding task of sending the papers in one case. */
  private record PapersTask(CaseRow row, String review, StepStatus status, boolean inPack) {
    Optional<String> obstacle() {
      if (!inPack) {
        return Optional.of("The pack has no papers for this case.");
      }
      return status.waitsFor().stream().findFirst().map(Reason::message);
    }
  }

  PackDispatch preview() {
    List<PapersTask> tasks = tasks();
    Map<String, PathwayQuestion> questions = new LinkedHashMap<>();
    tasks.stream()
        .filter(task -> task.obstacle().isEmpty())
        .flatMap(task -> questions(task).stream())
        .forEach(question -> questions.putIfAbsent(question.field().id(), question));
    Set<PersonId> reachable = MailEnqueuer.of(request).reachablePeople();
    return new PackDispatch(
        meeting(),
        PackStatus.of(preparer.packs()),
        recipients().stream()
            .map(
                person ->
                    new PackDispatch.Recipient(
                        person,
                        PersonNames.nameOf(meeting().names(), person),
                        reachable.contains(person)))
            .toList(),
        tasks.stream()
            .map(
                task ->
                    new PackDispatch.Task(
                        task.row().reference(),
                        task.review(),
                        task.status().step().id(),
                        task.status().step().taskName(),
                        task.status().step().labels().guidance(),
                        task.obstacle(),
                        questions(task).stream().map(question -> question.field().id()).toList()))
            .toList(),
        List.copyOf(questions.values()),
        suggestedAnswers(tasks),
        PackPreparer.newParts(preparer.content(), preparer.packs()).size(),
        new PackDispatch.Contents(
            preparer.nextNumber(),
            preparer.pending().stream()
                .map(part -> new PackDispatch.Paper(part.group(), part.title()))
                .toList(),
            preparer.content().missingReturns(),
            preparer.isUpToDate()));
  }

  /** A question that several cases share is answered Yes only if that is true of them all. */
  private Map<String, Boolean> suggestedAnswers(List<PapersTask> tasks) {
    Map<String, Boolean> answers = new HashMap<>();
    tasks.stream()
        .filter(task -> task.obstacle().isEmpty())
        .forEach(
            task ->
                knownAnswers(task)
                    .forEach((id, yes) -> answers.merge(id, yes, Boolean::logicalAnd)));
    return answers;
  }

  /** Returns the answers that follow from the contents of the pack, by question id. */
  private Map<String, Boolean> knownAnswers(PapersTask task) {
    LoadedCase loaded = request.load(task.row().id());
    PackedEntries packed =
        new PackedEntries(
            task.row().id(),
            loaded.assessment().review(task.review()).orElseThrow(),
            new CaseReferrals(
                loaded.journal().entries(), loaded.caseFile().frameworks().versions()),
            packedKeys().collect(Collectors.toSet()));
    Map<String, Boolean> answers = new HashMap<>();
    for (PathwayQuestion question : questions(task)) {
      question
          .prefill()
          .flatMap(packed::answer)
          .ifPresent(yes -> answers.put(question.field().id(), yes));
    }
    return answers;
  }

  /** Sending again emails only those who have not had the latest pack. */
  void send(CommandContext context, Map<String, Value> answers) {
    if (meeting().status().cancelled()) {
      throw refused("This meeting is cancelled.", "Book another meeting and create its pack.");
    }
    if (preparer.hasNothingToSend()) {
      throw refused("There are no papers to send.", "Put a case or an item on the agenda first.");
    }
    RollbackException.refuseIfAny(preparer.obstacle());
    PackDispatch dispatch = preview();
    Set<String> asked =
        Stream.concat(dispatch.questions().stream(), dispatch.openQuestions().stream())
            .map(question -> question.field().id())
            .collect(Collectors.toSet());
    if (PackStatus.of(preparer.packs()).sent().isEmpty() && !asked.containsAll(answers.keySet())) {
      throw RollbackException.refused(
          Reason.input("answers", "Answer only the questions that sending this pack asks."));
    }
    fixNumbers();
    preparer.update();
    tasks().stream()
        .filter(task -> task.obstacle().isEmpty())
        .forEach(task -> complete(context, task, answers));
    readableItems().forEach(this::recordSent);
    // The latest pack goes with any earlier ones that are unsent, or that it was first sent with.
    List<PackRow> packs = preparer.reloaded().packs();
    PackRow latest = packs.get(packs.size() - 1);
    List<PackRow> together =
        packs.stream().filter(pack -> pack.sent().equals(latest.sent())).toList();
    for (PackRow pack : together) {
      request
          .repository(PackRepository.class)
          .markSent(request.partnership(), pack.id(), request.now());
    }
    // The count is part of what makes an email a repeat, so it must not appear once the build ends.
    boolean builtBeforehand = latest.made().isBefore(latest.sent().orElse(request.now()));
    new PackNotifier(MailEnqueuer.of(request))
        .enqueue(
            recipients(),
            target.body(),
            target.meeting(),
            together.get(0).number(),
            latest.number(),
            builtBeforehand ? together.stream().mapToInt(PackRow::pages).sum() : 0);
  }

  private void fixNumbers() {
    BodyJournal journal =
        new BodyJournal(new CommandContext(request, CommandOptions.now()), target.body());
    meeting()
        .order()
        .fix(target.meeting())
        .ifPresent(fixed -> journal.add(target.meeting(), fixed));
  }

  private static RollbackException refused(String message, String remedy) {
    return RollbackException.refused(Reason.integrity("pack", message).withRemedy(remedy));
  }

  /** A sender who does not own the task reports it on the owner's behalf. */
  private void complete(CommandContext context, PapersTask task, Map<String, Value> answers) {
    Map<String, Value> own = new HashMap<>(answers);
    for (PathwayQuestion question : questions(task)) {
      String id = question.field().id();
      Optional.ofNullable(answers.get(PackCommand.SendPack.keyFor(id, task.row().reference())))
          .ifPresent(answer -> own.put(id, answer));
    }
    knownAnswers(task).forEach((id, yes) -> own.putIfAbsent(id, new Value.YesNo(yes)));
    own.keySet()
        .retainAll(questions(task).stream().map(question -> question.field().id()).toList());
    Step step = task.status().step();
    LoadedCase loaded = request.load(task.row().id());
    Authority authority = request.authority();
    boolean owns =
        step.owner()
            .isHeldBy(
                request.person(),
                authority.day(),
                authority.seats(request.framework(), loaded.assessment().facts()));
    CommandOptions options =
        new CommandOptions(
            owns ? EntryBasis.ACT : EntryBasis.REPORT,
            Optional.empty(),
            context.options().why(),
            Optional.empty(),
            Optional.empty());
    new CaseCommandHandler(new CommandContext(request, options))
        .append(
            task.row(),
            loaded.journal(),
            List.of(
                new ProgressEvent.StepDone(
                    task.review(), step.id(), Optional.empty(), Optional.empty(), own)));
  }

  private List<PathwayQuestion> questions(PapersTask task) {
    Facts facts = request.load(task.row().id()).assessment().facts();
    return task.status().step().questions().stream()
        .filter(question -> question.applies("", facts))
        .toList();
  }

  private List<PapersTask> tasks() {
    return readableItems().flatMap(this::tasks).distinct().toList();
  }

  /** Returns the items in case id order, which keeps the lock order consistent. */
  private Stream<MeetingStatus.ItemStanding> readableItems() {
    return meeting().status().items().stream()
        .filter(item -> request.reads(item.caseId(), item.review()))
        .sorted(Comparator.comparing(MeetingStatus.ItemStanding::caseId));
  }

  /** Ends the task of sending the pack in a case where no duty stands for it. */
  private void recordSent(MeetingStatus.ItemStanding item) {
    LoadedCase loaded = request.load(item.caseId());
    boolean outstanding =
        loaded
            .assessment()
            .review(item.review())
            .filter(
                review ->
                    PackTask.isOutstanding(
                        loaded.caseFile().journal(), review, item.step(), target.meeting()))
            .isPresent();
    if (outstanding) {
      new CaseCommandHandler(new CommandContext(request, CommandOptions.now()))
          .appendIfAccepted(
              request.caseById(item.caseId()).orElseThrow(),
              loaded.journal(),
              List.of(new ProgressEvent.PackSent(item.review(), item.step(), target.meeting())));
    }
  }

  private Stream<PapersTask> tasks(MeetingStatus.ItemStanding item) {
    CaseRow row = request.caseById(item.caseId()).orElseThrow();
    boolean inPack = isInPack(item);
    return request.load(row.id()).assessment().review(item.review()).stream()
        .flatMap(review -> review.steps().stream())
        .filter(
            status ->
                !status.isDone()
                    && status.step() instanceof Step.Obligation duty
                    && duty.completedBy(MeetingTask.Kind.PAPERS).equals(Optional.of(item.step())))
        .map(status -> new PapersTask(row, item.review(), status, inPack));
  }

  private boolean isInPack(MeetingStatus.ItemStanding item) {
    return packedKeys().anyMatch(key -> key.startsWith(item.caseId() + "/"));
  }

  /** Returns the keys of everything that members have once the pack is sent. */
  private Stream<String> packedKeys() {
    return Stream.concat(
        preparer.packs().stream().flatMap(PackRow::keys),
        preparer.content().parts().stream().map(PackedPart::key));
  }

  private List<PersonId> recipients() {
    PartnershipData data = request.data();
    PartnershipData.StoredJournal journal =
        data.journal(JournalSubject.ofBody(target.body()), preparer.content().subject());
    BodyFile bodyFile =
        data.bodyFile(target.body(), journal, Optional.of(target.meeting()), request.now());
    MeetingStatus whole = Engine.assess(bodyFile, target.meeting(), request.now()).orElseThrow();
    List<MeetingStatus.ItemStanding> items = whole.items().stream().filter(this::isInPack).toList();
    return new Invitees(bodyFile, whole)
        .people().stream()
            .filter(person -> !person.equals(request.person()))
            .filter(
                person -> items.isEmpty() || items.stream().anyMatch(item -> reads(person, item)))
            .toList();
  }

  private boolean reads(PersonId person, MeetingStatus.ItemStanding item) {
    LoadedCase loaded = request.load(item.caseId());
    return AccessEngine.checkAccess(loaded.caseFile(), loaded.assessment(), person).open()
        && AccessEngine.visibility(loaded.caseFile(), loaded.assessment(), person)
            .reads(item.review());
  }
}
