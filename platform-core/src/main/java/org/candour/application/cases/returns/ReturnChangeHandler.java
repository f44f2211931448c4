package org.candour.application.cases.returns;

import java.time.LocalDate;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.candour.application.cases.CaseCommandHandler;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.NewContact;
import org.candour.application.common.command.ReturnChangeCommand;
import org.candour.application.common.command.RollbackException;
import org.candour.application.common.request.CommandContext;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.admin.SandboxId;
import org.candour.application.messaging.mail.MailEnqueuer;
import org.candour.application.messaging.mail.ReturnNotifier;
import org.candour.application.people.ContactEnroller;
import org.candour.application.people.EnrolledContact;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.AccessEvent;
import org.candour.domain.journal.AgencyEvent;
import org.candour.domain.journal.EntryBasis;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.journal.QuestionEvent;
import org.candour.domain.journal.ReturnEvent;
import org.candour.domain.rule.Reason;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.AtInstant;
import org.candour.engine.AccessEngine;
import org.candour.engine.assessment.AgencyQuestion;
import org.candour.engine.assessment.AgencyReturn;
import org.candour.engine.people.WorkEmailAddress;
import org.candour.engine.protections.RestrictedContent;
import org.candour.engine.validation.Journal;
import org.candour.engine.validation.KnownEntry;

/** Carries out one change to an agency's request within a transaction. */
record ReturnChangeHandler(CommandContext context, String reference, ReturnChangeCommand command) {

  Optional<ReturnRequestService.NamedContact> execute() {
    if (command instanceof ReturnChangeCommand.RequestMoreTime ask) {
      append(
          new ReturnEvent.MoreTimeRequested(
              ask.review(), ask.step(), ask.agency(), ask.until(), reason(ask.reason())));
    } else if (command instanceof ReturnChangeCommand.ProposeColleague propose) {
      append(proposed(propose));
    } else if (command instanceof ReturnChangeCommand.RestrictReturn restrict) {
      append(restriction(restrict));
    } else if (command instanceof ReturnChangeCommand.CloseReturn close) {
      append(
          new ReturnEvent.ReturnClosed(
              close.review(), close.step(), close.agency(), reason(close.reason())));
    } else if (command instanceof ReturnChangeCommand.AnswerReturnProposal answer) {
      return answer(answer);
    } else if (command instanceof ReturnChangeCommand.ChangeReturnDueDate change) {
      owed();
      setDueDate(change.until(), change.reason());
    } else if (command instanceof ReturnChangeCommand.RecordNilReturn nil) {
      recordNilReturn(nil);
    } else {
      return Optional.of(changeContact((ReturnChangeCommand.ChangeReturnContact) command));
    }
    return Optional.empty();
  }

  /** A reply is restricted on its own page, so a change to the return leaves it as it is. */
  private JournalEvent restriction(ReturnChangeCommand.RestrictReturn restrict) {
    Journal journal = open().journal().entries();
    Set<String> questions = new HashSet<>(restrict.questions());
    Set<Long> files = new HashSet<>(restrict.files());
    find()
        .flatMap(of -> RestrictedContent.on(of, journal))
        .ifPresent(
            earlier -> {
              earlier.questions().stream()
                  .filter(QuestionEvent.QuestionReplied::isTextKey)
                  .forEach(questions::add);
              earlier.files().stream()
                  .filter(AgencyQuestion.replyFilesIn(journal)::contains)
                  .forEach(files::add);
            });
    return new ReturnEvent.ReturnRestricted(
        restrict.review(), restrict.step(), restrict.agency(), questions, files);
  }

  private static Map<String, Value> reason(String text) {
    return text.isBlank() ? Map.of() : Map.of(ReturnEvent.REASON, new Value.Text(text.strip()));
  }

  private static ReturnEvent proposed(ReturnChangeCommand.ProposeColleague propose) {
    NewContact colleague = propose.colleague();
    if (!WorkEmailAddress.isValid(WorkEmailAddress.extract(colleague.address()))) {
      throw RollbackException.refused(
          Reason.input(ReturnEvent.ColleagueProposed.EMAIL, WorkEmailAddress.WRONG));
    }
    Map<String, Value> answers = new HashMap<>(reason(propose.reason()));
    answers.put(ReturnEvent.ColleagueProposed.COLLEAGUE, new Value.Text(colleague.name().strip()));
    answers.put(
        ReturnEvent.ColleagueProposed.EMAIL,
        new Value.Text(WorkEmailAddress.extract(colleague.address())));
    colleague
        .telephone()
        .ifPresent(
            number -> answers.put(ReturnEvent.ColleagueProposed.TELEPHONE, new Value.Text(number)));
    return new ReturnEvent.ColleagueProposed(
        propose.review(), propose.step(), propose.agency(), answers);
  }

  private Optional<ReturnRequestService.NamedContact> answer(
      ReturnChangeCommand.AnswerReturnProposal answer) {
    append(
        new ReturnEvent.ReturnProposalAnswered(
            answer.review(),
            answer.step(),
            answer.agency(),
            answer.sequence(),
            answer.agree(),
            reason(answer.reason())));
    KnownEntry proposal = open().journal().entries().find(answer.sequence()).orElseThrow();
    if (answer.agree() && proposal.event() instanceof ReturnEvent.MoreTimeRequested asked) {
      setDueDate(
          answer.until().orElse(asked.until()),
          answer.reason().isBlank() ? "The agency asked for more time." : answer.reason());
      return Optional.empty();
    }
    if (answer.until().isPresent()) {
      throw RollbackException.refused(
          Reason.input("until", "Give a date only when you agree to more time."));
    }
    if (!answer.agree()) {
      return Optional.empty();
    }
    keepAccess(proposal.entry().metadata().by().person());
    ReturnEvent colleague = (ReturnEvent) proposal.event();
    NewContact contact =
        new NewContact(
            colleague.text(ReturnEvent.ColleagueProposed.COLLEAGUE).orElse(""),
            colleague.text(ReturnEvent.ColleagueProposed.EMAIL).orElse(""),
            colleague.text(ReturnEvent.ColleagueProposed.TELEPHONE));
    return Optional.of(name(enrol(contact, answer.mailServer()), answer.mailServer()));
  }

  /** A stand-in would otherwise lose the request as soon as a contact is named. */
  private void keepAccess(PersonId proposer) {
    RequestContext.OpenedCase opened = open();
    new CaseCommandHandler(context.forFollowUp())
        .appendIfAccepted(
            opened.row(),
            opened.journal(),
            List.of(new AccessEvent.RepresentativeAdded(command.agency(), proposer, false)));
  }

  private void setDueDate(LocalDate day, String why) {
    append(
        options(EntryBasis.ACT, why),
        new AgencyEvent.AgenciesAsked(
            command.review(),
            command.step(),
            Set.of(command.agency()),
            Optional.of(day),
            false,
            Map.of()));
    if (!owed().dueDate().equals(Optional.of(day))) {
      throw RollbackException.refused(
          Reason.integrity("until", "The policy does not let this return have a due date."));
    }
  }

  private void recordNilReturn(ReturnChangeCommand.RecordNilReturn nil) {
    if (owed().nilResponses().stream().noneMatch(option -> option.id().equals(nil.answer()))) {
      throw RollbackException.refused(Reason.input("answer", "Select a type of nil return."));
    }
    if (nil.givenBy().isBlank()) {
      throw RollbackException.refused(Reason.input("givenBy", "Enter who gave the nil return."));
    }
    append(
        options(EntryBasis.REPORT, "Given by telephone by " + nil.givenBy().strip()),
        new ProgressEvent.StepDone(
            nil.review(),
            nil.step(),
            Optional.of(nil.agency()),
            Optional.of(nil.answer()),
            Map.of()));
    if (find().filter(recorded -> recorded.status().isAnswered()).isEmpty()) {
      throw RollbackException.refused(
          Reason.integrity("answer", "The policy does not accept this nil return.")
              .withRemedy("Ask for it in writing, then use “Upload their return”."));
    }
  }

  private ReturnRequestService.NamedContact changeContact(
      ReturnChangeCommand.ChangeReturnContact change) {
    RequestContext.OpenedCase opened = open();
    managed(found -> found.needsContact(opened.journal().entries(), opened.assessment()));
    if (change.person().isPresent() == change.contact().isPresent()) {
      throw RollbackException.refused(
          Reason.input("person", "Select a person or enter a new contact, but not both."));
    }
    if (change.contact().isPresent()) {
      return name(enrol(change.contact().get(), change.mailServer()), change.mailServer());
    }
    PersonId person = change.person().orElseThrow();
    context.requireKnownPerson(person);
    return name(
        new EnrolledContact(
            change.agency(), person, context.data().nameOf(person), false, Optional.empty()),
        change.mailServer());
  }

  private EnrolledContact enrol(NewContact contact, boolean mailServer) {
    return new ContactEnroller(context.forFollowUp(), !mailServer)
        .enrol(command.agency(), contact, "contact.");
  }

  /** Names the contact, and sends the request unless a new invitation already carries it. */
  private ReturnRequestService.NamedContact name(EnrolledContact contact, boolean mailServer) {
    CommandContext current = context.forFollowUp().reloaded();
    RequestContext.OpenedCase opened = current.openCase(reference);
    if (current
        .data()
        .authorityAt(current.now())
        .partnershipWidePost(contact.person())
        .isPresent()) {
      throw RollbackException.refused(
          Reason.integrity(
              "person", "The business unit and the scrutineer cannot write an agency’s return."));
    }
    if (!AccessEngine.access(opened.caseFile())
        .representativesOf(command.agency())
        .contact()
        .equals(Optional.of(contact.person()))) {
      opened =
          new CaseCommandHandler(current)
              .appendAndReload(
                  opened,
                  List.of(
                      new AccessEvent.RepresentativeAdded(
                          command.agency(), contact.person(), true)));
    }
    MailEnqueuer mail = MailEnqueuer.of(current.request());
    boolean reachable = contact.invited() || mail.reachablePeople().contains(contact.person());
    if (!contact.invitationIssued()) {
      ReturnNotifier.sendRequest(mail, opened, find().orElseThrow(), contact.person());
    }
    return new ReturnRequestService.NamedContact(
        contact.name(),
        contact.invited(),
        mailServer && reachable && !SandboxId.isSandbox(context.partnership()),
        contact.link());
  }

  /** Returns the return that the business unit is changing, which must be outstanding. */
  private AgencyReturn owed() {
    return managed(found -> found.status().isOwed());
  }

  private AgencyReturn managed(Predicate<AgencyReturn> outstanding) {
    if (!context.caller().canManageCases()) {
      throw RollbackException.refused(
          Reason.authority("Only the business unit can change a request for a return."));
    }
    return find()
        .filter(outstanding)
        .orElseThrow(
            RollbackException.refusal(
                Reason.integrity("agency", "This return is not outstanding.")
                    .withRemedy("Reload the page. It may have been sent or closed.")));
  }

  private Optional<AgencyReturn> find() {
    return AgencyReturn.find(
        open().assessment(), command.review(), command.step(), command.agency());
  }

  private RequestContext.OpenedCase open() {
    return context.openCase(reference);
  }

  private CommandContext options(EntryBasis basis, String why) {
    return new CommandContext(
        context.request(),
        new CommandOptions(
                basis,
                Optional.of(new AtInstant(context.now())),
                Optional.of(why.strip()).filter(text -> !text.isEmpty()),
                Optional.empty(),
                Optional.empty())
            .confirmingMatches(context.options().matchReason().orElse("")));
  }

  private void append(JournalEvent event) {
    append(context.forFollowUp(), event);
  }

  private void append(CommandContext with, JournalEvent event) {
    RequestContext.OpenedCase opened = open();
    new CaseCommandHandler(with).append(opened, event);
  }
}
