package org.candour.application.common.request;

import static org.candour.application.PanelFixture.done;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.application.Casework;
import org.candour.application.Commands;
import org.candour.application.PanelFixture;
import org.candour.application.cases.CaseView;
import org.candour.application.common.command.AccessCommand;
import org.candour.application.common.command.ActionCommand;
import org.candour.application.common.command.AppointmentCommand;
import org.candour.application.common.command.CaseCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.ErasureCommand;
import org.candour.application.common.command.PeopleCommand;
import org.candour.application.common.command.PersonCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.policytext.PolicyTextService;
import org.candour.application.common.store.StoredCalendar;
import org.candour.application.reviews.actions.ActionSearchCriteria;
import org.candour.application.reviews.actions.ActionView;
import org.candour.domain.body.appointment.Holding;
import org.candour.domain.body.appointment.HoldsPost;
import org.candour.domain.body.appointment.WorksFor;
import org.candour.domain.framework.Framework;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;
import org.candour.domain.time.WorkingCalendar;
import org.candour.engine.Northshire;
import org.candour.engine.retention.RetentionStatus;
import org.candour.persistence.TestStore;
import org.candour.proof.ByteString;

/** A case with an action, on two nodes that keep their caches while the clock moves. */
final class CachedCaseFixture {
  static final List<String> READERS = List.of("manager", "inspector", "nurse", "officer");

  final TestStore db;
  final Casework first;
  final Casework second;
  final String reference;
  volatile Instant now = TestStore.NOW;

  CachedCaseFixture(TestStore db) {
    this.db = db;
    db.appointFirst(
        new ReferenceDataCache(new Texts()),
        () -> now,
        "manager",
        appointment("manager", "council", new HoldsPost("manager")));
    first = newNode();
    second = newNode();
    appoint(first, "inspector", "police", new HoldsPost("inspector"));
    appoint(first, "nurse", "icb", new HoldsPost("nurse"));
    appoint(first, "officer", "schools", new WorksFor("schools"));
    reference =
        done(first
                .cases()
                .refer(user("manager"), PanelFixture.referral("council"), CommandOptions.now()))
            .reference();
    execute(first, action("Ring on the same day."));
  }

  /** A policy's text is its version number. From the second, the inspector is the scrutineer. */
  private static final class Texts implements PolicyTextService {
    @Override
    public Map<String, ByteString> bundled() {
      return Map.of();
    }

    @Override
    public Framework framework(ByteString text) {
      if (!text.utf8().equals("2")) {
        return Northshire.FIRST;
      }
      return Northshire.tagged(
          Northshire.FIRST.withVersion(2, LondonTime.dayOf(TestStore.NOW)),
          Map.of("manager", "business-unit", "inspector", "scrutineer"));
    }

    @Override
    public WorkingCalendar calendar(String region, StoredCalendar stored) {
      return new WorkingCalendar(
          region, stored.version(), stored.closures(), LocalDate.of(2028, 12, 31));
    }
  }

  Casework newNode() {
    return new Casework(db.store(), new ReferenceDataCache(new Texts()), () -> now);
  }

  static AssessmentCache.Statistics statistics(Casework node) {
    return node.cases().queries().cache().assessments().statistics();
  }

  TenantUser user(String person) {
    return db.user(person);
  }

  LocalDate today() {
    return LondonTime.dayOf(now);
  }

  private AppointmentCommand.Appoint appointment(String person, String agency, Holding holding) {
    return Commands.appoint(new PersonId(person), agency, holding, today());
  }

  void appoint(Casework node, String person, String agency, Holding holding) {
    for (PeopleCommand command :
        List.of(
            new PersonCommand.NamePerson(new PersonId(person), person + " " + agency),
            appointment(person, agency, holding))) {
      done(node.people().execute(user("manager"), command, CommandOptions.now()));
    }
  }

  CaseCommand action(String text) {
    return new ActionCommand.AgreeActions(
        "review-1",
        Optional.empty(),
        Optional.empty(),
        Optional.of("Tell each other sooner."),
        List.of(
            new ActionCommand.AgreeActions.Agreed(
                text, "schools", Optional.empty(), today().plusDays(3))));
  }

  CaseView execute(Casework node, CaseCommand command) {
    return done(node.cases().execute(user("manager"), reference, command, CommandOptions.now()));
  }

  void changeAccess(Casework node, AccessCommand command) {
    done(node.access().execute(user("manager"), reference, command, CommandOptions.now()));
  }

  /** Erases the oldest personal value that is left. */
  void erase(Casework node) {
    ErasureCommand.Erase.Answer oldest =
        node.cases().view(user("manager"), reference).orElseThrow().history().stream()
            .flatMap(entry -> RetentionStatus.personal(entry).stream())
            .map(value -> new ErasureCommand.Erase.Answer(value.place(), value.field()))
            .findFirst()
            .orElseThrow();
    execute(node, new ErasureCommand.Erase(List.of(oldest), "Recorded in error."));
  }

  /** Returns the case, the case list and the actions as a person sees them. */
  List<Object> answers(Casework node, String person) {
    TenantUser user = user(person);
    return List.of(
        node.cases()
            .view(user, reference)
            .map(
                view ->
                    List.of(
                        view.assessment(),
                        view.history(),
                        view.limited(),
                        Set.copyOf(view.assignedTasks()))),
        node.lists().cases(user, "", 1).rows(),
        node.actions().list(user, ActionSearchCriteria.open(), 1).rows().stream()
            .map(ActionView::action)
            .toList());
  }
}
