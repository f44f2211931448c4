package org.candour.application.messaging.mail;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.candour.application.common.request.CommandContext;
import org.candour.application.common.request.LoadedCase;
import org.candour.application.common.request.RequestContext;
import org.candour.domain.journal.AccessEvent;
import org.candour.domain.journal.FamilyEvent;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.QuestionEvent;
import org.candour.domain.journal.ReturnEvent;
import org.candour.domain.pathway.Owner;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.AccessEngine;
import org.candour.engine.access.AccessDecision;
import org.candour.engine.access.AccessRules;
import org.candour.engine.assessment.AgencyReturn;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.assessment.ReturnProposal;
import org.candour.engine.participants.ContactConflict;
import org.candour.engine.participants.PendingTask;
import org.candour.engine.people.InvitedPerson;
import org.candour.engine.tasks.CaseTasks;
import org.candour.engine.tasks.QuestionTasks;
import org.candour.engine.validation.Authority;
import org.candour.engine.validation.Journal;
import org.candour.engine.validation.KnownEntry;

/**
 * Emails about changes to a request for a return: proposals and conflicts of interest to the
 * business unit, its answers to the proposer, a receipt for a return that it uploads, and word of
 * an agency's reply to the person who asked it a question.
 */
public final class ReturnNotifier {
  private static final String KEY_PREFIX = "return-change#";

  private ReturnNotifier() {}

  private record UpdatedCase(String caseId, List<JournalEntry> journal, Assessment after) {}

  /** Queues the emails that new entries in a case cause. */
  public static void enqueue(
      CommandContext context,
      String caseId,
      List<JournalEntry> appended,
      List<JournalEntry> journal,
      Assessment after) {
    UpdatedCase update = new UpdatedCase(caseId, journal, after);
    for (JournalEntry entry : appended) {
      List<PersonId> people =
          recipients(context, update, entry)
              .filter(person -> !person.equals(context.person()))
              .toList();
      MailEnqueuer.of(context.request())
          .enqueue(people, MailKind.YOURS, update.caseId(), KEY_PREFIX + entry.sequence(), "once");
    }
  }

  /** Sends an outstanding request, and any unanswered questions, to the agency's new contact. */
  public static void sendRequest(
      MailEnqueuer mail, RequestContext.OpenedCase opened, AgencyReturn owed, PersonId contact) {
    if (InvitedPerson.isProvisional(contact)) {
      InvitationLinkIssuer links = new InvitationLinkIssuer(mail);
      String key = opened.row().id() + "/" + opened.journal().entries().size();
      links.invited(contact).ifPresent(invitee -> links.sendAgain(invitee, key));
      return;
    }
    Stream<String> requests =
        PendingTask.in(opened.assessment()).stream()
            .filter(
                task ->
                    task.review().equals(owed.review().review())
                        && task.step().equals(owed.duty().id()))
            .filter(
                task ->
                    task.owner() instanceof Owner.OfAgency owner
                        && owner.agency().equals(owed.agency()))
            .map(PendingTask::code);
    Stream<String> questions =
        owed.owedQuestions(opened.journal().entries(), opened.assessment()).stream()
            .map(QuestionTasks::codeOf);
    Stream.concat(requests, questions)
        .forEach(
            task ->
                mail.enqueue(
                    List.of(contact),
                    MailKind.YOURS,
                    opened.row().id(),
                    task,
                    "contact-" + opened.journal().entries().size()));
  }

  private static Stream<PersonId> recipients(
      CommandContext context, UpdatedCase update, JournalEntry entry) {
    JournalEvent event = entry.event();
    if (event instanceof ReturnEvent.MoreTimeRequested
        || event instanceof ReturnEvent.ColleagueProposed) {
      return answerers(context, update, entry);
    }
    if (event instanceof AccessEvent.ConflictDeclared declared) {
      CaseFile caseFile = context.data().asCaseFile(update.caseId(), update.journal());
      return conflictOf(declared, caseFile, update.after()).isPresent()
          ? context.authority().businessUnitMembers().stream()
          : Stream.empty();
    }
    if (event instanceof ReturnEvent.ReturnProposalAnswered answered) {
      return authorOf(answered.sequence(), update);
    }
    if (event instanceof QuestionEvent.QuestionReplied replied) {
      return authorOf(replied.question(), update);
    }

    if (event instanceof ReturnEvent.ReturnUploaded uploaded && context.caller().inBusinessUnit()) {
      return peopleOf(List.of(uploaded.agency()), context, update);
    }
    return Stream.empty();
  }

  private static Stream<PersonId> authorOf(long sequence, UpdatedCase update) {
    return Journal.of(update.journal()).find(sequence).stream()
        .map(known -> known.entry().metadata().by().person());
  }

  /** Those whose task a proposal is, or the whole business unit if none of them can open it. */
  private static Stream<PersonId> answerers(
      CommandContext context, UpdatedCase update, JournalEntry entry) {
    CaseFile caseFile = context.data().asCaseFile(update.caseId(), update.journal());
    CaseTasks tasks = new CaseTasks(caseFile, update.after());
    Function<PersonId, AccessDecision> access =
        AccessEngine.accessChecker(caseFile, update.after());
    List<PersonId> unit = List.copyOf(context.authority().businessUnitMembers());
    List<PersonId> owners =
        ReturnProposal.pendingIn(update.after(), caseFile.journal()).stream()
            .filter(proposal -> proposal.sequence() == entry.sequence())
            .flatMap(proposal -> unit.stream().filter(person -> tasks.isFor(proposal, person)))
            .filter(person -> access.apply(person).open())
            .toList();
    return (owners.isEmpty() ? unit : owners).stream();
  }

  private static Stream<PersonId> peopleOf(
      List<String> asked, CommandContext context, UpdatedCase update) {
    Authority authority = context.authority();
    AccessRules access =
        new AccessRules(
            context.data().asCaseFile(update.caseId(), update.journal()), update.after());
    return MailEnqueuer.of(context.request()).reachablePeople().stream()
        .filter(person -> authority.partnershipWidePost(person).isEmpty())
        .filter(person -> asked.stream().anyMatch(agency -> authority.represents(person, agency)))
        .filter(access.admittedForAgency());
  }

  private static Optional<ContactConflict> conflictOf(
      AccessEvent.ConflictDeclared declared, CaseFile caseFile, Assessment assessment) {
    return ContactConflict.in(caseFile, assessment).stream()
        .filter(conflict -> conflict.person().equals(declared.person()))
        .findFirst();
  }

  static boolean handles(String about) {
    return about.startsWith(KEY_PREFIX);
  }

  /** Returns empty if the entry was withdrawn, or there is no longer anything to decide. */
  static Optional<MailItem> render(OutboxRow row, String reference, LoadedCase loaded) {
    long sequence = Long.parseLong(row.about().substring(KEY_PREFIX.length()));
    return loaded
        .caseFile()
        .journal()
        .find(sequence)
        .filter(KnownEntry::isActive)
        .flatMap(entry -> render(entry, reference, loaded));
  }

  private static Optional<MailItem> render(KnownEntry entry, String reference, LoadedCase loaded) {
    if (entry.event() instanceof ReturnEvent.ReturnProposalAnswered answered) {
      return AgencyReturn.find(
              loaded.assessment(), answered.review(), answered.step(), answered.agency())
          .filter(owed -> owed.status().isOwed())
          .map(owed -> answer(answered, owed, reference, loaded));
    }
    if (entry.event() instanceof QuestionEvent.QuestionReplied) {
      return Optional.of(
          MailItem.of(
              MailKind.YOURS,
              "An agency has replied to your question (" + reference + ")",
              "An agency has replied to your question in case " + reference + ".",
              MailItem.Link.to("Read the reply", "cases", reference, "returns")));
    }
    if (entry.event() instanceof ReturnEvent.ReturnUploaded uploaded) {
      return AgencyReturn.find(
              loaded.assessment(), uploaded.review(), uploaded.step(), uploaded.agency())
          .filter(found -> found.status().isAnswered())
          .map(found -> receipt(uploaded, reference));
    }
    if (entry.event() instanceof ReturnEvent) {
      return ReturnProposal.pendingIn(loaded.assessment(), loaded.caseFile().journal()).stream()
          .filter(proposal -> proposal.sequence() == entry.sequence())
          .findFirst()
          .map(proposal -> proposal(proposal, reference));
    }
    if (entry.event() instanceof AccessEvent.ConflictDeclared declared) {
      return conflictOf(declared, loaded.caseFile(), loaded.assessment())
          .map(
              conflict ->
                  MailItem.of(
                      MailKind.YOURS,
                      "Action needed: Name another contact for a return (" + reference + ")",
                      "An agency’s contact has a conflict of interest in case "
                          + reference
                          + (conflict.of().status().isOwed()
                              ? ", and can no longer send its return."
                              : ", and can no longer reply to a question about its return."),
                      MailItem.Link.to("Name another contact", "cases", reference, "returns")));
    }
    // An earlier release may have left this email in the queue. Agencies are now asked a question.
    boolean added = entry.event() instanceof FamilyEvent.SubjectRecorded;
    return Optional.of(
        MailItem.of(
            MailKind.YOURS,
            "Action needed: Search your records again (" + reference + ")",
            (added
                    ? "We have added a person to"
                    : "We have corrected the names or date of birth in")
                + " our information request for case "
                + reference
                + ". Please search your records again, even if you have sent a return or a nil return.",
            MailItem.Link.to(
                added ? "See who it is about" : "See the corrected details", "cases", reference),
            "If this changes your reply, please tell us straight away."));
  }

  private static MailItem receipt(ReturnEvent.ReturnUploaded uploaded, String reference) {
    return MailItem.of(
        MailKind.YOURS,
        "We have received your return (" + reference + ")",
        "Thank you for your agency’s return for case "
            + reference
            + ". You do not need to send it again.",
        MailItem.Link.to(
            "Check what we have recorded",
            "cases",
            reference,
            "reviews",
            uploaded.review(),
            "steps",
            uploaded.step(),
            "return"));
  }

  private static MailItem proposal(ReturnProposal proposal, String reference) {
    return MailItem.of(
        MailKind.YOURS,
        "Action needed: "
            + (proposal.until().isPresent()
                ? "Answer a request for more time"
                : "Agree or decline a new contact")
            + " ("
            + reference
            + ")",
        proposal
                .until()
                .map(
                    day ->
                        "An agency asks for until " + MailDates.full(day) + " to send its return")
                .orElse("An agency proposes a colleague to send its return")
            + " for case "
            + reference
            + ".",
        MailItem.Link.to("Agree or decline", "cases", reference, "returns"));
  }

  private static MailItem answer(
      ReturnEvent.ReturnProposalAnswered answered,
      AgencyReturn owed,
      String reference,
      LoadedCase loaded) {
    boolean moreTime =
        loaded
            .caseFile()
            .journal()
            .find(answered.sequence())
            .filter(proposal -> proposal.event() instanceof ReturnEvent.MoreTimeRequested)
            .isPresent();
    String request =
        moreTime ? "request for more time" : "request to pass the return to a colleague";
    String outcome = answered.agreed() ? "agreed" : "declined";
    return MailItem.of(
        MailKind.YOURS,
        "Your " + request + " has been " + outcome + " (" + reference + ")",
        "We have "
            + outcome
            + " your "
            + request
            + "."
            + owed.dueDate().map(day -> " The due date is " + MailDates.full(day) + ".").orElse(""),
        MailItem.Link.to(
            answered.agreed() ? "Open the return" : "Read our reason and continue your return",
            "cases",
            reference,
            "reviews",
            answered.review(),
            "steps",
            answered.step(),
            "return"));
  }
}
