package org.candour.engine.tasks;

import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.domain.body.appointment.HoldsPost;
import org.candour.domain.journal.AccessEvent;
import org.candour.domain.journal.AgencyEvent;
import org.candour.domain.pathway.Owner;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.AgencyReturn;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.assessment.ReturnProposal;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.participants.AccessRecord;
import org.candour.engine.participants.ContactConflict;
import org.candour.engine.participants.PendingTask;
import org.candour.engine.progress.ReviewOutcome;
import org.candour.engine.validation.Authority;
import org.candour.engine.validation.KnownEntry;

/**
 * Derives the tasks of a step that each agency answers: requesting it, answering it, and unblocking
 * an agency.
 */
record AgencyTasks(
    CaseFile caseFile, Assessment assessment, ReviewStatus review, StepStatus status) {

  private static final String NEW_CONTACT = "Name another contact for ";

  List<Task> all(List<PendingTask> owed) {
    TaskFactory factory = new TaskFactory(review, status);
    boolean isReturn = review.type().asksForReturn(status.step());
    if (status.agencies().isEmpty()) {
      return review.openRequestFor(status.step().id()).isPresent()
          ? List.of()
          : List.of(request(factory, isReturn));
    }
    List<Task> answers =
        owed.stream()
            .map(PendingTask::owner)
            .distinct()
            .map(
                agency ->
                    factory.task(
                        isReturn ? Task.Kind.RETURN : Task.Kind.REPLY,
                        TaskOwner.of(agency),
                        status.step().taskName(),
                        status.due().stream()
                            .filter(due -> due.responsibleParty().equals(agency.code()))
                            .toList()))
            .toList();

    List<Task> tasks = new ArrayList<>(answers.stream().filter(this::isAsked).toList());
    Optional<Task> awaited =
        firstProposal()
            .map(proposal -> answerTo(proposal, answers))
            .or(() -> replaceContact(answers))
            .or(() -> giveDueDate(answers));
    if (awaited.isPresent()) {
      tasks.add(awaited.get());
    } else if (tasks.size() < answers.size() && !review.type().isOfCase()) {
      tasks.add(
          factory.task(
              Task.Kind.CHASE,
              TaskOwner.BUSINESS_UNIT,
              "Ask agencies to confirm: " + status.step().name(),
              List.of()));
    }
    return tasks;
  }

  private Optional<ReturnProposal> firstProposal() {
    return AgencyReturn.of(review, status).stream()
        .flatMap(owed -> ReturnProposal.latest(owed, caseFile.journal()).stream())
        .filter(ReturnProposal::isPending)
        .min(Comparator.comparing(ReturnProposal::sequence));
  }

  Task answerTo(ReturnProposal proposal, List<Task> answers) {
    boolean moreTime = proposal.until().isPresent();
    String subject = moreTime ? "more time" : "a new contact";
    return awaitedByAgency(
        moreTime ? grantorInBusinessUnit() : TaskOwner.BUSINESS_UNIT,
        "Answer the request from " + nameOf(proposal.of(), answers) + " for " + subject,
        dayOf(proposal.entry()));
  }

  /** The business unit answers, but the policy may let only one of its roles move the date. */
  private TaskOwner grantorInBusinessUnit() {
    Authority authority = caseFile.authorityAt(assessment.about());
    return status.due().stream()
        .flatMap(due -> status.extensionGrantors(due).stream())
        .filter(
            owner ->
                owner instanceof Owner.HolderOf holder
                    && authority.isBusinessUnit(new HoldsPost(holder.post())))
        .findFirst()
        .map(TaskOwner::of)
        .orElse(TaskOwner.BUSINESS_UNIT);
  }

  /** Returns the task of naming another contact for an agency that owes one of these answers. */
  Optional<Task> replaceContact(List<Task> answers) {
    return replaceConflictedContact(answers).or(() -> replaceLeaver(answers));
  }

  /** A contact who has a conflict of interest can no longer open the case. */
  private Optional<Task> replaceConflictedContact(List<Task> answers) {
    return ContactConflict.in(caseFile, assessment).stream()
        .filter(
            conflict ->
                conflict.of().review().review().equals(review.review())
                    && conflict.of().duty().id().equals(status.step().id()))
        .filter(conflict -> ownerOf(conflict.of(), answers).isPresent())
        .findFirst()
        .flatMap(
            conflict ->
                declaration(conflict)
                    .map(
                        declared ->
                            awaitedByAgency(
                                TaskOwner.BUSINESS_UNIT,
                                NEW_CONTACT + nameOf(conflict.of(), answers),
                                dayOf(declared))));
  }

  /** Asks for a new contact when the named one leaves, because the request has no fallback. */
  private Optional<Task> replaceLeaver(List<Task> answers) {
    return answers.stream()
        .filter(this::isAsked)
        .map(Task::owner)
        .flatMap(
            owner ->
                owner
                    .agency()
                    .flatMap(this::lastDayOfContact)
                    .map(
                        day ->
                            awaitedByAgency(
                                TaskOwner.BUSINESS_UNIT, NEW_CONTACT + owner.name(), day))
                    .stream())
        .findFirst();
  }

  /** An agency that was asked after the policy's date cannot be late or chased until it has one. */
  private Optional<Task> giveDueDate(List<Task> answers) {
    Set<String> undated = status.needingOwnDate();
    return answers.stream()
        .filter(answer -> answer.owner().agency().filter(undated::contains).isPresent())
        .filter(answer -> answer.dueBefore().isEmpty() || answer.isTarget())
        .min(Comparator.comparing(answer -> answer.timing().since()))
        .map(
            answer ->
                awaitedByAgency(
                    TaskOwner.BUSINESS_UNIT,
                    "Give " + answer.owner().name() + " a due date",
                    answer.timing().since()));
  }

  /** Empty while the contact is with the agency, or has yet to accept an invitation. */
  private Optional<LocalDate> lastDayOfContact(String agency) {
    return AccessRecord.of(caseFile.journal())
        .representativesOf(agency)
        .contact()
        .filter(person -> !caseFile.authorityAt(assessment.about()).represents(person, agency))
        .flatMap(
            person ->
                caseFile.appointments().all().stream()
                    .filter(held -> held.person().equals(person) && held.agency().equals(agency))
                    .flatMap(held -> held.until().stream())
                    .max(Comparator.naturalOrder()));
  }

  private static LocalDate dayOf(KnownEntry known) {
    return LondonTime.dayOf(known.entry().metadata().recorded());
  }

  private Optional<KnownEntry> declaration(ContactConflict conflict) {
    return caseFile
        .journal()
        .activeEntries(AccessEvent.ConflictDeclared.class)
        .filter(
            known ->
                known.event() instanceof AccessEvent.ConflictDeclared declared
                    && declared.person().equals(conflict.person()))
        .reduce((earlier, later) -> later);
  }

  private static String nameOf(AgencyReturn owed, List<Task> answers) {
    return ownerOf(owed, answers).map(TaskOwner::name).orElse("an agency");
  }

  private static Optional<TaskOwner> ownerOf(AgencyReturn owed, List<Task> answers) {
    return answers.stream()
        .map(Task::owner)
        .filter(owner -> owner.agency().equals(Optional.of(owed.agency())))
        .findFirst();
  }

  /** The agency is waiting for the business unit, so the target is the next working day. */
  private Task awaitedByAgency(TaskOwner owner, String name, LocalDate asked) {
    Task.Due target = new Task.Due(LondonTime.endOf(caseFile.calendar().after(asked, 1)), true, "");
    return new Task(
        review.review(),
        status.step().id(),
        Task.Kind.CHASE,
        owner,
        name,
        new Task.Timing(asked, Optional.empty(), Optional.of(target)),
        Task.Rank.FIRST);
  }

  private Task request(TaskFactory factory, boolean isReturn) {
    boolean first = isReturn && ReviewOutcome.of(review).isEmpty();
    return factory.task(
        Task.Kind.REQUEST_RETURNS,
        TaskOwner.BUSINESS_UNIT,
        first ? "Request agency returns" : "Select agencies: " + status.step().name(),
        List.of());
  }

  /**
   * A side duty with no due date reaches an agency only once the business unit has asked for it.
   * Until then the agency would have neither a date nor an explanation.
   */
  private boolean isAsked(Task answer) {
    return answer.kind() == Task.Kind.RETURN
        || answer.dueBefore().isPresent()
        || status.step().labels().stage().isPresent()
        || review.type().isOfCase()
        || requestsTo(answer).findAny().isPresent();
  }

  private Stream<Instant> requestsTo(Task answer) {
    return caseFile
        .journal()
        .activeEntries(AgencyEvent.AgenciesAsked.class)
        .filter(
            known ->
                known.event() instanceof AgencyEvent.AgenciesAsked asked
                    && asked.review().equals(answer.review())
                    && asked.step().equals(answer.step())
                    && answer.owner().agency().filter(asked.agencies()::contains).isPresent())
        .map(known -> known.entry().metadata().recorded());
  }
}
