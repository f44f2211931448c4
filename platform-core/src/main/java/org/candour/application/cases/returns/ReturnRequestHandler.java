package org.candour.application.cases.returns;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.cases.CaseCommandHandler;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.NewContact;
import org.candour.application.common.command.ReturnRequestCommand;
import org.candour.application.common.command.RollbackException;
import org.candour.application.common.request.CommandContext;
import org.candour.application.common.request.FieldPrefix;
import org.candour.application.common.request.RequestContext;
import org.candour.application.people.ContactEnroller;
import org.candour.application.people.EnrolledContact;
import org.candour.application.people.organisations.OrganisationService;
import org.candour.application.people.organisations.OrganisationWriter;
import org.candour.domain.criteria.Value;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.AccessEvent;
import org.candour.domain.journal.AgencyEvent;
import org.candour.domain.journal.EntryBasis;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.pathway.Owner;
import org.candour.domain.rule.Reason;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.AtInstant;
import org.candour.engine.AccessEngine;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepDeadline;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.participants.AccessRecord;
import org.candour.engine.participants.RequestMessage;
import org.candour.engine.participants.ReturnPeriod;
import org.candour.engine.validation.Authority;

/** Requests or chases returns within one transaction, so that a refusal leaves nothing behind. */
final class ReturnRequestHandler {
  private final ReturnRequestCommand command;
  private final String reference;
  private final List<EnrolledContact> enrolled = new ArrayList<>();
  private CommandContext context;

  ReturnRequestHandler(CommandContext context, String reference, ReturnRequestCommand command) {
    this.context = context;
    this.reference = reference;
    this.command = command;
  }

  RequestReceipt execute() {
    if (!context.caller().canManageCases()) {
      throw RollbackException.refused(
          Reason.authority("Only the business unit can request or chase returns."));
    }
    return command instanceof ReturnRequestCommand.RequestReturns request
        ? request(request)
        : chase((ReturnRequestCommand.ChaseReturns) command);
  }

  private RequestReceipt request(ReturnRequestCommand.RequestReturns request) {
    if (step().doneOutside()) {
      throw RollbackException.refused(
          Reason.integrity("agencies", "These returns were collected outside Candour.")
              .withRemedy(
                  "To ask for more, first withdraw “"
                      + step().step().doneName()
                      + "” under History."));
    }
    Set<String> alreadyAsked = step().agencies();
    Set<String> outstandingBefore = outstanding();
    Optional<StepStatus> requestStep = review().openRequestFor(command.step());
    Set<String> agencies = new TreeSet<>(request.agencies());
    requireListed(
        agencies,
        Stream.concat(
            request.contacts().keySet().stream(), request.newContacts().keySet().stream()),
        alreadyAsked);
    agencies.addAll(addOrganisations(request.organisations()));
    enrolContacts();

    Set<String> fresh = new TreeSet<>(agencies);
    fresh.removeAll(alreadyAsked);
    ReturnPeriod period = ReturnPeriod.in(request.answers());
    Map<String, Value> answers = new HashMap<>(request.answers());
    answers.keySet().removeAll(period.answers().keySet());
    boolean amends =
        period.isSet()
            || request.message().isPresent()
            || request.dueBy().isPresent()
            || !request.deadlines().isEmpty();
    if (fresh.isEmpty() && (alreadyAsked.isEmpty() || (requestStep.isEmpty() && !amends))) {
      throw RollbackException.refused(
          Reason.integrity("agencies", "Select at least one agency that has not been asked."));
    }
    List<JournalEvent> events = new ArrayList<>();
    if (!fresh.isEmpty()) {
      events.add(new AgencyEvent.AgenciesNamed(command.review(), fresh));
    }
    events.addAll(contactEvents(request.contacts()));
    append(events, Optional.empty(), EntryBasis.ACT);
    if (!request.leftOut().isEmpty()) {
      append(
          List.of(
              new AgencyEvent.AgenciesLeftOut(command.review(), command.step(), request.leftOut())),
          Optional.empty(),
          EntryBasis.ACT);
    }
    if (requestStep.isPresent()) {
      complete(requestStep.get(), answers);
    } else if (!answers.isEmpty()) {
      throw RollbackException.refused(
          Reason.input("answers", "This request completes no step, so it takes no answers."));
    }
    // The request that opens the returns goes to those whom the policy asks, as well as those
    // selected.
    amend(request, agencies.isEmpty() || requestStep.isPresent() ? owing() : agencies);
    requireDueDate(requestStep.isPresent() ? owing() : fresh);
    if (request.message().isEmpty()) {
      giveLegalBasis(requestStep.isPresent() ? owing() : fresh);
    }

    Set<String> notified = new TreeSet<>(outstanding());
    notified.removeAll(outstandingBefore);
    notified.addAll(fresh);
    RequestReceipt receipt = receipt(notified);
    recordUnreached(receipt);
    return receipt;
  }

  /** Without a mail server the business unit asks every agency itself, so nothing is known. */
  private void recordUnreached(RequestReceipt receipt) {
    Set<String> unreached =
        receipt.deliveries().stream()
            .filter(delivery -> receipt.emailsSent() && !delivery.reached())
            .filter(delivery -> delivery.respondents().people().isEmpty())
            .map(RequestReceipt.Delivery::agency)
            .collect(Collectors.toCollection(TreeSet::new));
    unreached.retainAll(outstanding());
    if (!unreached.isEmpty()) {
      Map<String, Value> answers =
          Map.of(AgencyEvent.AgenciesAsked.REACHED_NO_ONE, new Value.YesNo(true));
      append(
          List.of(asked(unreached, Optional.empty(), answers)), Optional.empty(), EntryBasis.ACT);
    }
  }

  /** A contact for an agency that is not asked would be added to no purpose. */
  private static void requireListed(
      Set<String> agencies, Stream<String> withContacts, Set<String> alreadyAsked) {
    withContacts
        .filter(agency -> !agencies.contains(agency) && !alreadyAsked.contains(agency))
        .findFirst()
        .ifPresent(
            agency -> {
              throw RollbackException.refused(
                  Reason.input(
                      "agencies", "Select each agency that you have given a contact for."));
            });
  }

  private List<String> addOrganisations(List<ReturnRequestCommand.NewOrganisation> organisations) {
    List<String> ids = new ArrayList<>();
    for (ReturnRequestCommand.NewOrganisation organisation : organisations) {
      String prefix = ReturnRequestService.organisationField(ids.size());
      String id =
          FieldPrefix.apply(
              prefix,
              () ->
                  new OrganisationWriter(context.forFollowUp())
                      .addUnlessListed(organisation.details()));
      ids.add(id);
      context = context.reloaded();
      organisation
          .contact()
          .ifPresent(contact -> enrol(id, contact, prefix + OrganisationService.CONTACT));
    }
    return ids;
  }

  private void enrolContacts() {
    new TreeMap<>(command.newContacts())
        .forEach(
            (agency, contact) -> enrol(agency, contact, ReturnRequestService.contactField(agency)));
    if (!enrolled.isEmpty()) {
      context = context.reloaded();
    }
  }

  private void enrol(String agency, NewContact contact, String fieldPrefix) {
    enrolled.add(
        new ContactEnroller(context.forFollowUp(), !command.mailServer())
            .enrol(agency, contact, fieldPrefix));
  }

  /** Sets each agency's contact for the case. An invitee cannot be named until they accept. */
  private List<JournalEvent> contactEvents(Map<String, PersonId> selected) {
    Map<String, PersonId> contacts = new TreeMap<>(selected);
    enrolled.stream()
        .filter(contact -> !contact.invited())
        .forEach(contact -> contacts.put(contact.agency(), contact.person()));
    AccessRecord access = AccessEngine.access(open().caseFile());
    List<JournalEvent> events = new ArrayList<>();
    contacts.forEach(
        (agency, person) -> {
          context.requireKnownPerson(person);
          if (!access.representativesOf(agency).contact().equals(Optional.of(person))) {
            events.add(new AccessEvent.RepresentativeAdded(agency, person, true));
          }
        });
    return events;
  }

  /** A colleague of the step's owner in the business unit completes it as a report. */
  private void complete(StepStatus requestStep, Map<String, Value> answers) {
    RequestContext.OpenedCase opened = open();
    Authority authority = context.authority();
    Framework version = context.data().history().version(review().version()).orElseThrow();
    boolean owns =
        requestStep
            .step()
            .owner()
            .isHeldBy(
                context.person(),
                authority.day(),
                authority.seats(version, opened.assessment().facts()));
    append(
        List.of(
            new ProgressEvent.StepDone(
                command.review(),
                requestStep.step().id(),
                Optional.empty(),
                Optional.empty(),
                answers)),
        context.options().why(),
        owns ? EntryBasis.ACT : EntryBasis.REPORT);
  }

  private void amend(ReturnRequestCommand.RequestReturns request, Set<String> agencies) {
    List<JournalEvent> shared = new ArrayList<>();
    Map<String, Value> terms = new HashMap<>(ReturnPeriod.in(request.answers()).answers());
    if (request.message().isPresent()) {
      terms.put(AgencyEvent.AgenciesAsked.WORDS, new Value.Text(request.message().get()));
      terms.putAll(legalBasis());
    }
    // Once the policy's date has passed, a new one must not excuse an agency that missed it.
    Set<String> undated = new TreeSet<>(step().needingOwnDate());
    undated.retainAll(agencies);
    if (request.dueBy().isPresent() && !undated.isEmpty() && !undated.equals(agencies)) {
      if (!terms.isEmpty()) {
        shared.add(asked(agencies, Optional.empty(), terms));
      }
      shared.add(asked(undated, request.dueBy(), Map.of()));
    } else if (!terms.isEmpty() || request.dueBy().isPresent()) {
      shared.add(asked(agencies, request.dueBy(), terms));
    }
    append(shared, Optional.empty(), EntryBasis.ACT);
    List<JournalEvent> individual = new ArrayList<>();
    new TreeMap<>(request.deadlines())
        .forEach(
            (agency, day) -> individual.add(asked(Set.of(agency), Optional.of(day), Map.of())));
    append(individual, context.options().why(), EntryBasis.ACT);
  }

  private Map<String, Value> legalBasis() {
    return RequestMessage.legalBasisFor(review(), command.step(), open().caseFile().journal());
  }

  /** A request that has no message still gives its legal basis. */
  private void giveLegalBasis(Set<String> asked) {
    Map<String, Value> basis = legalBasis();
    Set<String> agencies = new TreeSet<>(asked);
    agencies.retainAll(outstanding());
    if (!basis.isEmpty() && !agencies.isEmpty()) {
      append(List.of(asked(agencies, Optional.empty(), basis)), Optional.empty(), EntryBasis.ACT);
    }
  }

  /** Once the policy's date has passed, an agency that is asked needs a date of its own. */
  private void requireDueDate(Set<String> asked) {
    if (step().needingOwnDate().stream().anyMatch(asked::contains)) {
      throw RollbackException.refused(StepDeadline.DUE_DATE_NEEDED);
    }
  }

  private JournalEvent asked(
      Set<String> agencies, Optional<LocalDate> day, Map<String, Value> answers) {
    return new AgencyEvent.AgenciesAsked(
        command.review(), command.step(), agencies, day, false, answers);
  }

  private RequestReceipt chase(ReturnRequestCommand.ChaseReturns chase) {
    step();
    if (chase.agencies().isEmpty() || !outstanding().containsAll(chase.agencies())) {
      throw RollbackException.refused(
          Reason.integrity("agencies", "Select an agency whose return is outstanding."));
    }
    requireListed(chase.agencies(), chase.newContacts().keySet().stream(), Set.of());
    enrolContacts();
    append(contactEvents(Map.of()), Optional.empty(), EntryBasis.ACT);
    // A duty with no due date is nobody's task until it is asked for, so nobody could be emailed.
    Set<String> unasked = new TreeSet<>(chase.agencies());
    unasked.removeIf(this::hasTask);
    recordChase(unasked);
    RequestReceipt receipt = receipt(chase.agencies());
    Set<String> chased =
        receipt.deliveries().stream()
            .filter(delivery -> delivery.reached() || !receipt.emailsSent())
            .map(RequestReceipt.Delivery::agency)
            .collect(Collectors.toSet());
    if (chased.isEmpty()) {
      throw RollbackException.refused(
          receipt.deliveries().stream().map(ReturnRequestHandler::noAddress).toList());
    }
    recordChase(
        chased.stream().filter(agency -> !unasked.contains(agency)).collect(Collectors.toSet()));
    return receipt;
  }

  private boolean hasTask(String agency) {
    return context.load(open().row()).derived().tasks().stream()
        .filter(
            task -> task.review().equals(command.review()) && task.step().equals(command.step()))
        .anyMatch(task -> task.owner().agency().equals(Optional.of(agency)));
  }

  private void recordChase(Set<String> agencies) {
    if (!agencies.isEmpty()) {
      append(
          List.of(
              new AgencyEvent.AgenciesAsked(
                  command.review(), command.step(), agencies, Optional.empty(), true, Map.of())),
          Optional.empty(),
          EntryBasis.ACT);
    }
  }

  private static Reason noAddress(RequestReceipt.Delivery delivery) {
    return Reason.integrity(
        ReturnRequestService.contactField(delivery.agency()) + "address",
        "Enter a contact’s email address for " + delivery.name() + ". No reminder has been sent.");
  }

  private RequestReceipt receipt(Set<String> agencies) {
    return new RequestReceiptBuilder(context.forFollowUp(), open().row(), command, enrolled)
        .build(agencies);
  }

  private void append(List<JournalEvent> events, Optional<String> why, EntryBasis basis) {
    if (!events.isEmpty()) {
      RequestContext.OpenedCase opened = open();
      CommandOptions options =
          new CommandOptions(
                  basis,
                  Optional.of(new AtInstant(context.now())),
                  why,
                  Optional.empty(),
                  Optional.empty())
              .confirmingMatches(context.options().matchReason().orElse(""));
      new CaseCommandHandler(new CommandContext(context.request(), options)).append(opened, events);
    }
  }

  private RequestContext.OpenedCase open() {
    return context.openCase(reference);
  }

  private ReviewStatus review() {
    return open()
        .assessment()
        .review(command.review())
        .orElseThrow(() -> RollbackException.notFound("review"));
  }

  private StepStatus step() {
    StepStatus step =
        review()
            .step(command.step())
            .filter(found -> found.step().owner() instanceof Owner.ByAgency)
            .orElseThrow(
                RollbackException.refusal(
                    Reason.input("step", "Select a step that agencies answer.")));
    if (step.state() == StepStatus.State.NOT_ASKED) {
      throw RollbackException.refused(
          Reason.integrity("step", "These returns are not needed in this case."));
    }
    return step;
  }

  private Set<String> outstanding() {
    return RequestReceiptBuilder.outstanding(open().assessment(), command).keySet();
  }

  /** Returns the agencies that have not answered, even if the step is not open yet. */
  private Set<String> owing() {
    return step().awaited();
  }
}
