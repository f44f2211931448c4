package org.candour.application.cases.returns;

import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.common.command.ReturnRequestCommand;
import org.candour.application.common.request.CommandContext;
import org.candour.application.common.request.LoadedCase;
import org.candour.application.common.store.CaseRow;
import org.candour.application.common.store.admin.SandboxId;
import org.candour.application.messaging.mail.TaskRecipients;
import org.candour.application.people.ContactEnroller;
import org.candour.application.people.EnrolledContact;
import org.candour.application.people.organisations.OrganisationContact;
import org.candour.domain.pathway.Owner;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.participants.PendingTask;
import org.candour.engine.text.NameComparator;

/**
 * Works out who is emailed about a step's returns. An agency that can be reached only through a
 * pending invitation is sent that invitation again.
 */
final class RequestReceiptBuilder {
  private final CommandContext context;
  private final ReturnRequestCommand command;
  private final LoadedCase loaded;
  private final RespondentFinder finder;
  private final List<EnrolledContact> enrolled;
  private final Set<PersonId> invitedNow;

  /**
   * @param enrolled the contacts that the command has added
   */
  RequestReceiptBuilder(
      CommandContext context,
      CaseRow row,
      ReturnRequestCommand command,
      List<EnrolledContact> enrolled) {
    this.context = context;
    this.command = command;
    this.loaded = context.load(row);
    this.finder = new RespondentFinder(context.request(), row);
    this.enrolled = enrolled;
    this.invitedNow =
        enrolled.stream()
            .filter(EnrolledContact::invitationIssued)
            .map(EnrolledContact::person)
            .collect(Collectors.toCollection(HashSet::new));
  }

  RequestReceipt build(Set<String> agencies) {
    Map<String, PendingTask> tasks = outstanding(loaded.assessment(), command);
    return new RequestReceipt(
        agencies.stream()
            .map(agency -> delivery(agency, Optional.ofNullable(tasks.get(agency))))
            .sorted(Comparator.comparing(RequestReceipt.Delivery::name, NameComparator.UK))
            .toList(),
        emailsSent(),
        !agencies.isEmpty() && agencies.stream().noneMatch(tasks::containsKey),
        agencies.stream()
            .flatMap(agency -> Stream.ofNullable(tasks.get(agency)))
            .flatMap(task -> task.lastDay().stream())
            .min(Comparator.naturalOrder()),
        enrolled.stream().flatMap(contact -> contact.link().stream()).toList());
  }

  /** Returns the step's outstanding returns by agency id. */
  static Map<String, PendingTask> outstanding(Assessment assessment, ReturnRequestCommand command) {
    Map<String, PendingTask> tasks = new HashMap<>();
    for (PendingTask task : PendingTask.in(assessment)) {
      if (task.review().equals(command.review())
          && task.step().equals(command.step())
          && task.owner() instanceof Owner.OfAgency owner) {
        tasks.put(owner.agency(), task);
      }
    }
    return tasks;
  }

  private boolean emailsSent() {
    return command.mailServer() && !SandboxId.isSandbox(context.partnership());
  }

  private RequestReceipt.Delivery delivery(String agency, Optional<PendingTask> task) {
    Respondents respondents = finder.of(agency);
    boolean sends = emailsSent() && task.isPresent();
    List<PersonId> recipients = sends ? recipients(task.orElseThrow()) : List.of();
    if (sends
        && respondents.people().stream()
            .noneMatch(contact -> recipients.contains(contact.person()))) {
      respondents.invitees().forEach(invitee -> inviteAgain(agency, invitee.person()));
    }
    List<OrganisationContact> invited =
        finder.invitees(agency).stream()
            .filter(invitee -> invitedNow.contains(invitee.person()))
            .toList();
    return new RequestReceipt.Delivery(
        agency,
        context.caller().framework().register().agencyName(agency),
        recipients.stream().map(person -> context.data().nameOf(person)).toList(),
        emailsSent() ? invited.stream().map(OrganisationContact::name).toList() : List.of(),
        respondents.mailbox().filter(address -> sends),
        respondents,
        enrolled.stream()
            .filter(contact -> contact.invited() && contact.agency().equals(agency))
            .anyMatch(contact -> !finder.gainsAccess(agency, contact.person())));
  }

  private void inviteAgain(String agency, PersonId invitee) {
    if (invitedNow.add(invitee)) {
      new ContactEnroller(context, false).inviteAgain(agency, invitee);
    }
  }

  private List<PersonId> recipients(PendingTask owed) {
    TaskRecipients recipients = new TaskRecipients(context, loaded.caseFile(), loaded.assessment());
    return loaded.derived().tasks().stream()
        .filter(task -> task.code().equals(owed.code()))
        .flatMap(task -> recipients.of(task).stream())
        .toList();
  }
}
