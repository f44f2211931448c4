package org.candour.application.messaging.mail;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.candour.application.common.projection.DerivedCase;
import org.candour.application.common.request.LoadedCase;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.QuestionEvent;
import org.candour.domain.pathway.Owner;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.AccessEngine;
import org.candour.engine.Engine;
import org.candour.engine.access.AccessDecision;
import org.candour.engine.assessment.AgencyQuestion;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.tasks.CaseTasks;
import org.candour.engine.tasks.QuestionTasks;
import org.candour.engine.tasks.Task;
import org.candour.engine.validation.Journal;
import org.candour.engine.validation.KnownEntry;

/**
 * Tells an agency that what it was asked for has changed: its question is withdrawn or has a new
 * date, or the case was closed as a mistake. No email gives a reason.
 */
public record RequestChangeNotifier(MailEnqueuer mail, String caseId) {
  private static final String KEY_PREFIX = "request-change#";

  /**
   * Who is emailed at an agency that owes a task.
   *
   * @param mailbox whether its team mailbox gets a copy
   */
  public record Recipients(Task task, List<PersonId> people, boolean mailbox) {
    public boolean isEmpty() {
      return people.isEmpty() && !mailbox;
    }
  }

  /**
   * Queues the emails that new entries in a case cause.
   *
   * @param journal the whole journal, which ends with the new entries
   */
  public void enqueue(List<JournalEntry> appended, List<JournalEntry> journal, DerivedCase after) {
    for (JournalEntry entry : appended) {
      changedQuestion(entry.event())
          .flatMap(id -> AgencyQuestion.find(after.caseFile().journal(), after.assessment(), id))
          .map(question -> ofQuestion(question, after.caseFile(), after.assessment()))
          .ifPresent(recipients -> enqueue(recipients, entry));

      if (after
          .assessment()
          .mistake()
          .filter(end -> end.sequence() == entry.sequence())
          .isPresent()) {
        CaseFile before =
            mail.data().asCaseFile(caseId, journal.subList(0, journal.indexOf(entry)));
        ofClosure(before, Engine.assess(before, entry.metadata().recorded(), mail.now()))
            .forEach(recipients -> enqueue(recipients, entry));
      }
    }
  }

  private static Optional<Long> changedQuestion(JournalEvent event) {
    if (event instanceof QuestionEvent.QuestionRedated change) {
      return Optional.of(change.question());
    }
    return event instanceof QuestionEvent.QuestionWithdrawn withdrawn
        ? Optional.of(withdrawn.question())
        : Optional.empty();
  }

  /**
   * Whether a question's agency hears by email that it has changed. An email that has yet to ask
   * the question gives its latest date.
   */
  public boolean reaches(AgencyQuestion question, CaseFile caseFile, Assessment assessment) {
    return !ofQuestion(question, caseFile, assessment).isEmpty()
        || (question.status().isOwed()
            && mail
                .repository(OutboxRepository.class)
                .about(
                    mail.partnership(),
                    MailKind.YOURS.code(),
                    caseId,
                    QuestionTasks.codeOf(question))
                .stream()
                .anyMatch(row -> row.state() == OutboxRow.State.WAITING));
  }

  private Recipients ofQuestion(AgencyQuestion question, CaseFile caseFile, Assessment assessment) {
    return recipients(QuestionTasks.task(question, caseFile), caseFile, assessment, sent());
  }

  /**
   * Returns who is emailed, for each task that an agency owes, if a live case is closed as a
   * mistake.
   */
  public List<Recipients> ofClosure(CaseFile caseFile, Assessment assessment) {
    List<OutboxRow> sent = sent();
    return new CaseTasks(caseFile, assessment)
        .all().stream()
            .filter(task -> task.kind().isForAgency() && task.owner().agency().isPresent())
            .map(task -> recipients(task, caseFile, assessment, sent))
            .toList();
  }

  private List<OutboxRow> sent() {
    return mail.repository(OutboxRepository.class).sent(mail.partnership(), caseId);
  }

  /** Only those who were emailed about a task are told that it has changed. */
  private Recipients recipients(
      Task task, CaseFile caseFile, Assessment assessment, List<OutboxRow> sent) {
    CaseTasks tasks = new CaseTasks(caseFile, assessment);
    Function<PersonId, AccessDecision> access = AccessEngine.accessChecker(caseFile, assessment);
    List<PersonId> told =
        sent.stream()
            .filter(row -> row.about().equals(task.code()) && MailKind.of(row.kind()).isTask())
            .map(OutboxRow::person)
            .toList();
    return new Recipients(
        task,
        mail.reachablePeople().stream()
            .filter(person -> !mail.sender().equals(Optional.of(person)) && told.contains(person))
            .filter(person -> mail.isFor(person, owner -> tasks.isFor(task, owner)))
            .filter(person -> access.apply(person).open())
            .toList(),
        sent.stream().anyMatch(row -> TeamMailboxNotifier.isAbout(row, task))
            && new TeamMailboxNotifier(mail).reaches(task.code()));
  }

  private void enqueue(Recipients recipients, JournalEntry entry) {
    String about = KEY_PREFIX + entry.sequence();
    MailKind kind =
        entry.event() instanceof QuestionEvent.QuestionRedated
            ? MailKind.YOURS
            : MailKind.WITHDRAWN;
    mail.enqueue(recipients.people(), kind, caseId, about, "once");
    if (recipients.mailbox()) {
      String owner =
          new Owner.OfAgency(recipients.task().owner().agency().orElseThrow(), "").code();
      new TeamMailboxNotifier(mail)
          .enqueue(about + "/" + owner, kind, caseId, "once", entry.metadata().by().person());
    }
  }

  static boolean handles(String about) {
    return about.startsWith(KEY_PREFIX);
  }

  /** Returns empty if the case has reopened, or the question has changed again or has a reply. */
  static Optional<MailItem> render(String about, String reference, LoadedCase loaded) {
    long sequence = Long.parseLong(about.substring(KEY_PREFIX.length()).split("/", 2)[0]);
    if (loaded.assessment().mistake().filter(end -> end.sequence() == sequence).isPresent()) {
      return Optional.of(
          MailItem.of(
              MailKind.WITHDRAWN,
              "No longer needed: our request for information (" + reference + ")",
              "We no longer need what we asked your agency for in case "
                  + reference
                  + ". You do not need to reply.",
              MailItem.Link.home(),
              "Any request with another reference still stands."));
    }
    Journal journal = loaded.caseFile().journal();
    return journal
        .find(sequence)
        .map(KnownEntry::event)
        .flatMap(
            event ->
                changedQuestion(event)
                    .flatMap(id -> AgencyQuestion.find(journal, loaded.assessment(), id))
                    .flatMap(question -> render(event, question, reference)));
  }

  private static Optional<MailItem> render(
      JournalEvent event, AgencyQuestion question, String reference) {
    String[] path = {"cases", reference, "questions", Long.toString(question.id())};
    if (!(event instanceof QuestionEvent.QuestionRedated change)) {
      return Optional.of(
          MailItem.of(
              MailKind.WITHDRAWN,
              "No longer needed: our question of "
                  + MailDates.brief(question.askedOn())
                  + " ("
                  + reference
                  + ")",
              "We have withdrawn our question of "
                  + MailDates.full(question.askedOn())
                  + " in case "
                  + reference
                  + ". You do not need to reply to it.",
              MailItem.Link.to("See which question it was", path),
              "Anything else that we have asked for still stands."));
    }
    if (!question.status().isOwed() || !question.dueOn().equals(change.dueOn())) {
      return Optional.empty();
    }
    return Optional.of(
        MailItem.of(
            MailKind.YOURS,
            "New date: Reply to our question by "
                + MailDates.brief(change.dueOn())
                + " ("
                + reference
                + ")",
            "We have changed the date for your reply to our question of "
                + MailDates.full(question.askedOn())
                + " in case "
                + reference
                + ". Please reply by "
                + MailDates.full(change.dueOn())
                + ".",
            MailItem.Link.to("Read the question and reply", path)));
  }
}
