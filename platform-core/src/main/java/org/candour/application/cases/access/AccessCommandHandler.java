package org.candour.application.cases.access;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.candour.application.cases.CaseCommandHandler;
import org.candour.application.cases.CaseViewBuilder;
import org.candour.application.common.command.AccessCommand;
import org.candour.application.common.command.RollbackException;
import org.candour.application.common.journal.JournalWriter;
import org.candour.application.common.request.CapacityFormatter;
import org.candour.application.common.request.CommandContext;
import org.candour.application.common.request.LoadedCase;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.CaseRow;
import org.candour.domain.body.Actor;
import org.candour.domain.body.appointment.Appointment;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.AccessEvent;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.rule.Reason;
import org.candour.domain.rule.Sentence;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;
import org.candour.engine.AccessEngine;
import org.candour.engine.access.AccessDecision;
import org.candour.engine.participants.AccessRecord;
import org.candour.engine.participants.ReviewPanels;
import org.candour.engine.text.NameComparator;
import org.candour.engine.validation.Authority;
import org.candour.engine.validation.KnownEntry;

/** Appends access-related entries to a case journal and builds the view of who has access. */
record AccessCommandHandler(CaseCommandHandler cases) {

  private CommandContext context() {
    return cases.context();
  }

  /** The result of an access command, including whether the caller still has access to the case. */
  record Result(CaseRow row, boolean open) {}

  Result handle(RequestContext.OpenedCase opened, AccessCommand command) {
    context().requireKnownPerson(command.person());
    if (command instanceof AccessCommand.RequestPanelAccess request) {
      requireSpecialist(request);
    }
    CaseCommandHandler.UpdatedCase updated = append(opened, toEvent(command));
    return new Result(updated.row(), context().request().hasAccess(opened.row().id()));
  }

  /** The entry does not say who they are to the family, so the engine cannot check this. */
  private void requireSpecialist(AccessCommand.RequestPanelAccess request) {
    if (request.advocate()) {
      throw RollbackException.refused(
          Reason.input("advocate", "A family’s advocate cannot be given access to the case.")
              .withRemedy("Open the meeting, and invite them as a guest for the case’s item."));
    }
    if (request.person().equals(context().person())) {
      throw RollbackException.refused(
          Reason.input("person", "You can already open this case.")
              .withRemedy("Select a different person."));
    }
  }

  private CaseCommandHandler.UpdatedCase append(
      RequestContext.OpenedCase opened, JournalEvent event) {
    // the agreement of the last required member also records the body's decision
    return Optional.of(event)
        .filter(AccessEvent.AccessDecisionApproved.class::isInstance)
        .flatMap(agreed -> ((AccessEvent.AccessDecisionApproved) agreed).agreedEvent())
        .flatMap(
            together ->
                cases.appendIfAccepted(opened.row(), opened.journal(), List.of(event, together)))
        .orElseGet(() -> cases.append(opened, event));
  }

  private static JournalEvent toEvent(AccessCommand command) {
    if (command instanceof AccessCommand.DeclareConflict declareConflict) {
      return new AccessEvent.ConflictDeclared(
          declareConflict.person(), reason(declareConflict.reason()));
    }
    if (command instanceof AccessCommand.EndConflict endConflict) {
      return new AccessEvent.ConflictEnded(endConflict.person(), reason(endConflict.reason()));
    }
    if (command instanceof AccessCommand.MakeDeclarations declare) {
      return new AccessEvent.DeclarationsMade(declare.person(), declare.declarations());
    }
    if (command instanceof AccessCommand.AddRepresentative takePart) {
      return new AccessEvent.RepresentativeAdded(
          takePart.agency(), takePart.person(), takePart.contact());
    }
    if (command instanceof AccessCommand.RemoveRepresentative endPart) {
      return new AccessEvent.RepresentativeRemoved(endPart.agency(), endPart.person());
    }
    if (command instanceof AccessCommand.RequestPanelAccess request) {
      return new AccessEvent.AccessRequested(request.person(), reason(request.reason()));
    }
    if (command instanceof AccessCommand.GrantAccess giveAccess) {
      return new AccessEvent.AccessGranted(giveAccess.person(), giveAccess.until(), Map.of());
    }
    if (command instanceof AccessCommand.RefuseAccess refuseAccess) {
      return new AccessEvent.AccessRefused(refuseAccess.person(), reason(refuseAccess.reason()));
    }
    if (command instanceof AccessCommand.ApproveAccessDecision agreeOnAccess) {
      return new AccessEvent.AccessDecisionApproved(
          agreeOnAccess.person(),
          agreeOnAccess.act(),
          agreeOnAccess.until(),
          reason(agreeOnAccess.reason()));
    }
    AccessCommand.RevokeAccess endAccess = (AccessCommand.RevokeAccess) command;
    return new AccessEvent.AccessRevoked(endAccess.person(), reason(endAccess.reason()));
  }

  private static Map<String, Value> reason(String text) {
    return text.isBlank() ? Map.of() : Map.of(AccessRecord.REASON, new Value.Text(text));
  }

  /**
   * Records an access request if the case exists, the user has no access yet and they have no
   * pending request. The caller is not told whether it was recorded.
   */
  void requestAccess(String reference, String reason) {
    PersonId person = context().person();
    Optional<CaseRow> row = context().data().caseOf(reference);
    if (row.isEmpty() || context().request().open(row.get()).isPresent()) {
      return;
    }
    LoadedCase file = context().load(row.get().id());
    if (!AccessEngine.access(file.caseFile()).waiting().containsKey(person)) {
      cases.appendIfAccepted(
          row.get(),
          file.journal(),
          List.of(new AccessEvent.AccessRequested(person, reason(reason))));
    }
  }

  /**
   * Builds the view for users who decide access requests or may declare conflicts of interest for
   * others. An agency's contact sees only the part about that agency.
   */
  Optional<AccessView> view(RequestContext.OpenedCase opened) {
    PersonId person = context().person();
    boolean answers =
        AccessEngine.decidesAccessRequests(opened.caseFile(), opened.assessment(), person);
    boolean declares =
        AccessEngine.canDeclareConflicts(opened.caseFile(), opened.assessment(), person);
    List<AccessView.AgencyRepresentatives> agencies =
        new AgencyRepresentativeViewBuilder(context().request(), opened).namedBy(person);
    boolean managesAccess =
        answers || (declares && context().request().reads(opened.row().id(), ReviewType.OF_CASE));
    if ((!managesAccess && agencies.isEmpty()) || !opened.undeclared().isEmpty()) {
      return Optional.empty();
    }
    AccessRecord record = AccessEngine.access(opened.caseFile());
    String reference = opened.row().reference();
    return Optional.of(
        new AccessView(
            reference,
            CaseViewBuilder.title(opened.assessment()),
            agencies,
            managesAccess ? readers(opened, record) : List.of(),
            answers ? waiting(record) : List.of(),
            managesAccess ? excluded(opened, record) : List.of(),
            managesAccess ? everyone() : Map.of(),
            answers,
            AccessEngine.jointAccessBody(opened.caseFile(), opened.assessment(), person)
                .map(Owner::displayText),
            declares,
            panel(opened, record),
            JournalWriter.tag(opened.journal().head()).hex()));
  }

  private List<AccessView.Waiting> waiting(AccessRecord record) {
    return record.waiting().values().stream()
        .map(
            pendingRequest ->
                new AccessView.Waiting(
                    pendingRequest.person().value(),
                    name(pendingRequest.person()),
                    capacity(pendingRequest.person()),
                    pendingRequest.reason(),
                    pendingRequest.asked(),
                    Optional.of(true).filter(any -> pendingRequest.forPanel())))
        .toList();
  }

  private Optional<AccessView.Panel> panel(RequestContext.OpenedCase opened, AccessRecord record) {
    List<String> groups = ReviewPanels.ableToMeet(opened.assessment());
    if (groups.isEmpty() || !context().caller().canManageCases()) {
      return Optional.empty();
    }
    Authority authority = context().request().authority();
    return Optional.of(
        new AccessView.Panel(
            Sentence.and(groups.stream().map(context().request()::bodyName).toList()),
            authority
                .appointments()
                .on(authority.day())
                .map(Appointment::person)
                .filter(person -> !authority.isBusinessUnit(person))
                .filter(person -> !record.excluded().containsKey(person))
                .map(PersonId::value)
                .collect(Collectors.toSet())));
  }

  /** A blind audit is listed only once its author can no longer end it themselves. */
  private List<AccessView.Excluded> excluded(
      RequestContext.OpenedCase opened, AccessRecord record) {
    Authority today = context().data().authorityAt(context().now());
    return record.excluded().entrySet().stream()
        .filter(
            entry ->
                record.conflicts().containsKey(entry.getKey())
                    || !today.scrutinises(entry.getKey()))
        .map(
            entry ->
                new AccessView.Excluded(
                    entry.getKey().value(),
                    name(entry.getKey()),
                    entry.getValue(),
                    serviceNote(opened, entry.getKey())))
        .toList();
  }

  /** A reason that a person typed is private, but the service's own says nothing of anyone. */
  private static Optional<String> serviceNote(RequestContext.OpenedCase opened, PersonId person) {
    return opened
        .caseFile()
        .journal()
        .active()
        .filter(
            known ->
                known.event() instanceof AccessEvent.ConflictDeclared declared
                    && declared.person().equals(person))
        .reduce((earlier, later) -> later)
        .map(KnownEntry::entry)
        .filter(entry -> entry.metadata().by().equals(Actor.SERVICE))
        .map(entry -> entry.event().answers().get(AccessRecord.REASON))
        .filter(reason -> reason.open() instanceof Value.Text)
        .map(Value::displayText);
  }

  private List<AccessView.Reader> readers(RequestContext.OpenedCase opened, AccessRecord record) {
    return context().data().appointments().at(context().now()).all().stream()
        .filter(a -> a.isActiveOn(LondonTime.dayOf(context().now())))
        .map(Appointment::person)
        .distinct()
        .flatMap(person -> reader(opened, record, person).stream())
        .sorted(Comparator.comparing(AccessView.Reader::name, NameComparator.UK))
        .toList();
  }

  private Optional<AccessView.Reader> reader(
      RequestContext.OpenedCase opened, AccessRecord record, PersonId person) {
    AccessDecision access =
        AccessEngine.checkAccess(opened.caseFile(), opened.assessment(), person);
    return access.open()
        ? Optional.of(
            new AccessView.Reader(
                person.value(),
                name(person),
                capacity(person),
                access.accessReasons(),
                Optional.ofNullable(record.given().get(person))
                    .filter(until -> !LondonTime.dayOf(context().now()).isAfter(until))))
        : Optional.empty();
  }

  private Map<String, String> everyone() {
    Map<String, String> people = new TreeMap<>(context().data().names());
    people.replaceAll((person, name) -> name(new PersonId(person)));
    return people;
  }

  private String name(PersonId person) {
    return context().request().labelOf(person);
  }

  private String capacity(PersonId person) {
    Instant now = context().now();
    return CapacityFormatter.of(
        person, context().data(), context().caller().framework(), LondonTime.dayOf(now));
  }
}
