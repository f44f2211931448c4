package org.candour.casework.access;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.candour.body.appointment.Appointment;
import org.candour.casework.cases.CaseEntries;
import org.candour.casework.cases.CaseViews;
import org.candour.casework.command.Command;
import org.candour.casework.journal.JournalWriter;
import org.candour.casework.request.Capacity;
import org.candour.casework.request.Change;
import org.candour.casework.request.PartnershipData;
import org.candour.casework.request.Request;
import org.candour.casework.store.CaseRow;
import org.candour.criteria.Value;
import org.candour.engine.Engine;
import org.candour.engine.access.AccessGrounds;
import org.candour.engine.involved.AccessRecord;
import org.candour.journal.Happening;
import org.candour.pathway.Owner;
import org.candour.pathway.ReviewType;
import org.candour.tenancy.PersonId;
import org.candour.time.Civil;
import org.candour.wording.NameOrder;

/** Appends access-related entries to a case journal and builds the view of who has access. */
record AccessEntries(CaseEntries cases) {

  private Change change() {
    return cases.change();
  }

  /** The result of an access command, including whether the caller still has access to the case. */
  record Said(CaseRow row, boolean open) {}

  Said say(Request.Opened opened, Command.OnAccess command) {
    change().known(command.person());
    CaseEntries.Grown grown = append(opened, happening(command));
    return new Said(grown.row(), change().request().opens(opened.row().id()));
  }

  private CaseEntries.Grown append(Request.Opened opened, Happening said) {
    // the agreement of the last required member also records the body's decision
    return Optional.of(said)
        .filter(Happening.AnswerAgreed.class::isInstance)
        .flatMap(agreed -> ((Happening.AnswerAgreed) agreed).said())
        .flatMap(
            together ->
                cases.appendIfAdmitted(opened.row(), opened.journal(), List.of(said, together)))
        .orElseGet(() -> cases.append(opened.row(), opened.journal(), List.of(said)));
  }

  private static Happening happening(Command.OnAccess command) {
    if (command instanceof Command.DeclareConflict it) {
      return new Happening.ConflictDeclared(it.person(), reason(it.reason()));
    }
    if (command instanceof Command.EndConflict it) {
      return new Happening.ConflictEnded(it.person(), reason(it.reason()));
    }
    if (command instanceof Command.Declare it) {
      return new Happening.DeclarationsMade(it.person(), it.declarations());
    }
    if (command instanceof Command.TakePart it) {
      return new Happening.TakesPart(it.agency(), it.person(), it.contact());
    }
    if (command instanceof Command.EndPart it) {
      return new Happening.TakesPartNoLonger(it.agency(), it.person());
    }
    if (command instanceof Command.GiveAccess it) {
      return new Happening.AccessGiven(it.person(), it.until(), Map.of());
    }
    if (command instanceof Command.RefuseAccess it) {
      return new Happening.AccessRefused(it.person(), reason(it.reason()));
    }
    if (command instanceof Command.AgreeOnAccess it) {
      return new Happening.AnswerAgreed(it.person(), it.act(), it.until(), reason(it.reason()));
    }
    Command.EndAccess it = (Command.EndAccess) command;
    return new Happening.AccessEnded(it.person(), reason(it.reason()));
  }

  private static Map<String, Value> reason(String text) {
    return text.isBlank() ? Map.of() : Map.of(AccessRecord.REASON, new Value.Text(text));
  }

  /**
   * Records an access request if the case exists, the user has no access yet and they have no
   * pending request. The caller is not told whether it was recorded.
   */
  void ask(String reference, String reason) {
    PersonId person = change().person();
    Optional<CaseRow> row = change().data().caseOf(reference);
    if (row.isEmpty() || change().request().open(row.get()).isPresent()) {
      return;
    }
    PartnershipData.Loaded file = change().data().caseFile(row.get().id(), change().now());
    if (!Engine.access(file.caseFile()).waiting().containsKey(person)) {
      cases.appendIfAdmitted(
          row.get(), file.journal(), List.of(new Happening.AccessAsked(person, reason(reason))));
    }
  }

  /**
   * Builds the view for users who decide access requests or may declare conflicts of interest for
   * others. An agency's contact sees only the part about that agency.
   */
  Optional<AccessView> view(Request.Opened opened) {
    PersonId person = change().person();
    boolean answers = Engine.answers(opened.caseFile(), opened.assessment(), person);
    boolean declares = Engine.declares(opened.caseFile(), opened.assessment(), person);
    List<AccessView.AgencyAnswers> agencies =
        new AgencyViews(change().request(), opened).namedBy(person);
    boolean keeps =
        answers || (declares && change().request().reads(opened.row().id(), ReviewType.OF_CASE));
    if ((!keeps && agencies.isEmpty()) || !opened.undeclared().isEmpty()) {
      return Optional.empty();
    }
    AccessRecord record = Engine.access(opened.caseFile());
    String reference = opened.row().reference();
    return Optional.of(
        new AccessView(
            reference,
            CaseViews.title(opened.assessment().facts(), reference),
            agencies,
            keeps ? readers(opened, record) : List.of(),
            answers ? waiting(record) : List.of(),
            keeps ? excluded(record) : List.of(),
            keeps ? new TreeMap<>(change().data().names()) : Map.of(),
            answers,
            Engine.answersWith(opened.caseFile(), opened.assessment(), person).map(Owner::said),
            declares,
            JournalWriter.tag(opened.journal().head()).hex()));
  }

  private List<AccessView.Waiting> waiting(AccessRecord record) {
    return record.waiting().values().stream()
        .map(
            one ->
                new AccessView.Waiting(
                    one.person().value(),
                    name(one.person()),
                    capacity(one.person()),
                    one.reason(),
                    one.asked()))
        .toList();
  }

  private List<AccessView.Excluded> excluded(AccessRecord record) {
    return record.excluded().entrySet().stream()
        .map(
            one ->
                new AccessView.Excluded(one.getKey().value(), name(one.getKey()), one.getValue()))
        .toList();
  }

  private List<AccessView.Reader> readers(Request.Opened opened, AccessRecord record) {
    return change().data().appointments().at(change().now()).all().stream()
        .filter(a -> a.on(Civil.dayOf(change().now())))
        .map(Appointment::person)
        .distinct()
        .flatMap(person -> reader(opened, record, person).stream())
        .sorted(Comparator.comparing(AccessView.Reader::name, NameOrder.UK))
        .toList();
  }

  private Optional<AccessView.Reader> reader(
      Request.Opened opened, AccessRecord record, PersonId person) {
    AccessGrounds opening = Engine.opens(opened.caseFile(), opened.assessment(), person);
    return opening.open()
        ? Optional.of(
            new AccessView.Reader(
                person.value(),
                name(person),
                capacity(person),
                opening.grounds(),
                Optional.ofNullable(record.given().get(person))
                    .filter(until -> !Civil.dayOf(change().now()).isAfter(until))))
        : Optional.empty();
  }

  private String name(PersonId person) {
    return change().data().names().getOrDefault(person.value(), person.value());
  }

  private String capacity(PersonId person) {
    Instant now = change().now();
    return Capacity.of(person, change().data(), change().caller().framework(), Civil.dayOf(now));
  }
}
