package org.candour.application.people;

import static org.candour.application.PanelFixture.done;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import org.candour.application.Casework;
import org.candour.application.Commands;
import org.candour.application.PanelFixture;
import org.candour.application.common.command.AppointmentCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.PeopleCommand;
import org.candour.application.common.command.PersonCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.journal.RefusalEntry;
import org.candour.application.common.request.Caller;
import org.candour.application.common.store.AppointmentRow;
import org.candour.application.common.store.PersonRow;
import org.candour.application.common.store.StoredEntry;
import org.candour.application.records.audittrail.PeopleHistory;
import org.candour.domain.body.appointment.Holding;
import org.candour.domain.body.appointment.HoldsPost;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.AppointmentEvent.AppointmentEnded;
import org.candour.domain.rule.Reason;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.NominatedGroupFixture;
import org.candour.engine.people.AppointmentStatus;
import org.candour.persistence.AuditTrailCheckCommand;
import org.candour.persistence.OnDatabase;
import org.candour.persistence.TestStore;
import org.candour.persistence.sql.Sql;
import org.candour.proof.IntegrityViolation;
import org.candour.proof.TreeHeadDirectory;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

@OnDatabase
@DisplayName("People and appointments are entries of their partnership's journal")
class PeopleJournalTest {
  private static final PersonId ANN = new PersonId("ann");
  private static final PersonId BEN = new PersonId("ben");
  private static final LocalDate TODAY = LocalDate.of(2026, 1, 14);
  private static final HoldsPost MANAGER = new HoldsPost("manager");

  private static Casework casework(TestStore db, Instant now) {
    return db.casework(NominatedGroupFixture.FRAMEWORK, () -> now);
  }

  private static Casework casework(TestStore db) {
    return casework(db, TestStore.NOW);
  }

  private static InitialAppointmentService first(TestStore db) {
    return new InitialAppointmentService(
        db.store(), db.cache(NominatedGroupFixture.FRAMEWORK), () -> TestStore.NOW);
  }

  private static AppointmentCommand.Appoint appointment(
      PersonId person, Holding holding, Map<String, Value> declared) {
    return new AppointmentCommand.Appoint(
        person, "council", holding, TODAY, Optional.empty(), declared);
  }

  private static AppointmentCommand.Appoint lay(PersonId person) {
    return appointment(
        person,
        NominatedGroupFixture.LAY,
        Map.of(NominatedGroupFixture.INTEREST, new Value.YesNo(false)));
  }

  private static InitialAppointmentService.First ann() {
    return new InitialAppointmentService.First("Ann Carter", appointment(ANN, MANAGER, Map.of()));
  }

  /** Ann is the business unit. */
  private static TenantUser begun(TestStore db) {
    assertTrue(first(db).appoint(db.here(), List.of(ann())));
    return new TenantUser(db.here(), ANN);
  }

  private static PeopleView does(TestStore db, TenantUser user, PeopleCommand... commands) {
    PeopleView last = casework(db).people().view(user, Optional.empty()).orElseThrow();
    for (PeopleCommand command : commands) {
      last = done(casework(db).people().execute(user, command, CommandOptions.now()));
    }
    return last;
  }

  private static PersonCommand.NamePerson named(PersonId person, String name) {
    return new PersonCommand.NamePerson(person, name);
  }

  private static List<StoredEntry> entries(TestStore db, TenantUser user) {
    return casework(db).auditTrail().ofPartnership(user).orElseThrow().stored();
  }

  @Test
  void so_rows_derive_from_a_chain_in_which_names_and_reasons_are_salted_hashes(TestStore db) {
    TenantUser user = begun(db);
    PeopleView view = does(db, user, named(BEN, "Ben Field"), lay(BEN));
    PeopleHistory history = casework(db).auditTrail().ofPartnership(user).orElseThrow();
    assertEquals(
        List.of("person-named", "appointed", "person-named", "appointed"),
        history.stored().stream().map(StoredEntry::kind).toList());
    assertTrue(history.chainHolds());
    assertEquals(
        view.roster().held().stream().map(AppointmentStatus::id).collect(Collectors.toSet()),
        db.get(tx -> tx.appointments().all(db.here())).stream()
            .map(AppointmentRow::id)
            .collect(Collectors.toSet()));
    assertEquals("Ben Field", view.names().get("ben"));
    assertEquals(
        Set.of("partnership"),
        history.stored().stream().map(StoredEntry::subjectKind).collect(Collectors.toSet()));

    String seat = view.roster().held().get(1).id();
    does(
        db,
        user,
        new AppointmentCommand.EndAppointment(
            seat, Optional.empty(), AppointmentEnded.Because.OTHER, Optional.of("A long illness")));
    String bytes =
        entries(db, user).stream().map(e -> e.content().utf8()).collect(Collectors.joining());
    assertTrue(bytes.contains("\"ben\""));
    for (String personal : List.of("Carter", "Field", "illness")) {
      assertFalse(bytes.contains(personal), personal);
    }
    List<org.candour.domain.journal.JournalEntry> read =
        casework(db).auditTrail().ofPartnership(user).orElseThrow().entries();
    assertEquals(
        "A long illness", read.get(read.size() - 1).event().answers().get("reason").displayText());
  }

  @Nested
  class A_row_that_authority_is_read_from {
    private static List<String> found(TestStore db) throws SQLException, IOException {
      try (Connection runtime = db.server().asRuntimeUser()) {
        runtime.setAutoCommit(false);
        TreeHeadDirectory heads =
            new TreeHeadDirectory(
                Files.createTempDirectory(Files.createDirectories(Path.of("target")), "heads-"));
        return AuditTrailCheckCommand.check(new Sql(runtime), db.here(), heads).faults().stream()
            .filter(violation -> violation.kind() == IntegrityViolation.Kind.APPOINTED)
            .map(IntegrityViolation::line)
            .toList();
      }
    }

    private static void tamper(TestStore db, String statement) throws SQLException {
      try (Connection runtime = db.server().asRuntimeUser();
          Statement asked = runtime.createStatement()) {
        asked.execute(statement.replace(":p", "partnership = '" + db.here() + "'"));
      }
    }

    @Test
    void follows_from_the_journal_however_it_was_changed_by_the_service(TestStore db)
        throws SQLException, IOException {
      TenantUser user = begun(db);
      PeopleView view = does(db, user, named(BEN, "Ben Field"), lay(BEN));
      does(db, user, Commands.leave(view.roster().held().get(1).id()));
      assertEquals(List.of(), found(db));
    }

    @Test
    void fails_verification_when_a_user_granted_it_to_themselves(TestStore db)
        throws SQLException, IOException {
      does(db, begun(db), named(BEN, "Ben Field"), lay(BEN));
      tamper(db, "update appointment set person = 'ben' where :p and kind = 'post'");
      assertEquals(
          List.of(
              "The list of appointments: “post manager” of “ben” for “council” from 2026-01-14 is"
                  + " listed, and the journal says: “post manager” of “ann” for “council” from"
                  + " 2026-01-14."),
          found(db));
    }

    @Test
    void fails_verification_when_no_entry_created_it(TestStore db)
        throws SQLException, IOException {
      begun(db);
      tamper(
          db,
          "insert into appointment (partnership, id, person, agency, kind, holding, valid_from,"
              + " withdrawn) select partnership, '01ARZ3NDEKTSV4RRFFQ69G5FAV', person, agency,"
              + " kind, 'scrutineer', valid_from, false from appointment where :p");
      assertEquals(
          List.of(
              "The list of appointments: “post scrutineer” of “ann” for “council” from 2026-01-14"
                  + " is listed, and no entry says so."),
          found(db));
    }
  }

  @Nested
  class Authority {
    /** This is why they can be cached until the journal has a newer entry. */
    @Test
    void and_names_change_only_with_an_entry_which_invalidates_cached_copies(TestStore db) {
      TenantUser ann = begun(db);
      TenantUser ben = new TenantUser(db.here(), BEN);
      Casework before =
          new Casework(
              db.store(), TestStore.newCache(NominatedGroupFixture.FRAMEWORK), () -> TestStore.NOW);
      List<Optional<String>> seen = new ArrayList<>();
      for (PeopleCommand command :
          List.of(
              named(BEN, "Ben Field"),
              lay(BEN),
              named(BEN, "Ben Hill"),
              Commands.erase(5, "name", "He asked for it"),
              new AppointmentCommand.WithdrawAppointment(4, "It was somebody else"))) {
        does(db, ann, command);
        seen.add(before.partnerships().caller(ben).map(Caller::name));
      }
      assertEquals(
          List.of(
              Optional.empty(),
              Optional.of("Ben Field"),
              Optional.of("Ben Hill"),
              Optional.of("Name erased"),
              Optional.empty()),
          seen);
      PeopleView view = does(db, ann, lay(BEN));
      assertTrue(before.partnerships().caller(ben).isPresent());
      String last = view.roster().held().get(view.roster().held().size() - 1).id();
      does(db, ann, Commands.leave(last));
      assertTrue(before.partnerships().caller(ben).isEmpty());
    }

    @Test
    void ends_at_the_next_request_of_a_user_who_left(TestStore db) {
      TenantUser ann = begun(db);
      PeopleView view = does(db, ann, named(BEN, "Ben Field"), lay(BEN));
      TenantUser ben = new TenantUser(db.here(), BEN);
      assertTrue(casework(db).partnerships().caller(ben).isPresent());
      assertTrue(hasAccessToOtherPartnership(db, BEN));
      does(db, ann, Commands.leave(view.roster().held().get(1).id()));
      assertTrue(casework(db).partnerships().caller(ben).isEmpty());
      assertFalse(hasAccessToOtherPartnership(db, BEN));
      assertInstanceOf(
          Outcome.NotFound.class,
          casework(db).people().execute(ben, lay(BEN), CommandOptions.now()));
    }

    @Test
    void begins_on_the_first_day_and_lasts_to_the_end_of_the_last(TestStore db) {
      TenantUser ann = begun(db);
      does(
          db,
          ann,
          named(BEN, "Ben Field"),
          new AppointmentCommand.Appoint(
              BEN,
              "council",
              NominatedGroupFixture.LAY,
              TODAY.plusDays(1),
              Optional.of(TODAY.plusDays(2)),
              Map.of(NominatedGroupFixture.INTEREST, new Value.YesNo(false))));
      TenantUser ben = new TenantUser(db.here(), BEN);
      List<Boolean> hasAuthority = new ArrayList<>();
      for (int day = 0; day < 4; day++) {
        Instant then = TestStore.NOW.plus(Duration.ofDays(day));
        hasAuthority.add(casework(db, then).partnerships().caller(ben).isPresent());
      }
      assertEquals(List.of(false, true, true, false), hasAuthority);
    }

    @Test
    void is_not_granted_retroactively_by_a_late_report(TestStore db) {
      TenantUser ann = begun(db);
      does(db, ann, named(BEN, "Ben Field"));
      TenantUser ben = new TenantUser(db.here(), BEN);
      assertInstanceOf(
          Outcome.NotFound.class,
          casework(db).people().execute(ben, named(BEN, "B"), CommandOptions.now()));
      AppointmentCommand.Appoint before =
          new AppointmentCommand.Appoint(
              BEN,
              "council",
              MANAGER,
              TODAY.minusDays(10),
              Optional.of(TODAY.minusDays(1)),
              Map.of());
      does(db, ann, before);
      assertTrue(
          casework(db).partnerships().caller(ben).isEmpty(), "it had ended before it was recorded");
    }

    @Test
    void of_one_partnership_is_nothing_in_another(TestStore db) {
      begun(db);
      assertTrue(first(db).appoint(db.there(), List.of(benThere())));
      TenantUser ann = new TenantUser(db.there(), ANN);
      assertTrue(casework(db).people().view(ann, Optional.empty()).isEmpty());
      assertTrue(casework(db).auditTrail().ofPartnership(ann).isEmpty());
      assertInstanceOf(
          Outcome.NotFound.class,
          casework(db).people().execute(ann, named(BEN, "B"), CommandOptions.now()));
      TenantUser ben = new TenantUser(db.there(), BEN);
      assertFalse(
          casework(db)
              .people()
              .view(ben, Optional.empty())
              .orElseThrow()
              .names()
              .containsKey("ann"));
    }
  }

  private static boolean hasAccessToOtherPartnership(TestStore db, PersonId person) {
    return casework(db).partnerships().of(person).stream()
        .anyMatch(m -> m.partnership().equals(db.here().value()));
  }

  private static InitialAppointmentService.First benThere() {
    return new InitialAppointmentService.First("Ben Field", appointment(BEN, MANAGER, Map.of()));
  }

  @Test
  void and_the_journal_is_readable_by_the_business_unit_and_the_scrutineer(TestStore db) {
    TenantUser ann = begun(db);
    PersonId sue = new PersonId("sue");
    does(
        db,
        ann,
        named(BEN, "Ben Field"),
        lay(BEN),
        named(sue, "Sue Rao"),
        appointment(sue, new HoldsPost("scrutineer"), Map.of()));
    assertTrue(
        casework(db).people().view(new TenantUser(db.here(), BEN), Optional.empty()).isPresent());
    assertTrue(casework(db).auditTrail().ofPartnership(new TenantUser(db.here(), BEN)).isEmpty());
    assertTrue(casework(db).auditTrail().ofPartnership(new TenantUser(db.here(), sue)).isPresent());
    String subject = entries(db, ann).get(0).subject();
    assertTrue(
        db.get(tx -> tx.requests().reads(db.here(), subject, 1)).stream()
            .anyMatch(r -> r.person().equals(sue)));
  }

  @Test
  void and_a_refusal_is_recorded_with_its_rule(TestStore db) {
    TenantUser ann = begun(db);
    does(db, ann, named(BEN, "Ben Field"));
    AppointmentCommand.Appoint excluded =
        appointment(
            BEN,
            NominatedGroupFixture.LAY,
            Map.of(NominatedGroupFixture.INTEREST, new Value.YesNo(true)));
    assertInstanceOf(
        Outcome.Refused.class, casework(db).people().execute(ann, excluded, CommandOptions.now()));
    assertEquals(
        List.of("NS-A-02"),
        RefusalEntry.read(
                db.get(tx -> tx.journals().newest(db.here(), RefusalEntry.SUBJECT, 1, 0)).get(0))
            .ruleIds());
    assertEquals(3, entries(db, ann).size());
  }

  @Test
  void and_of_two_who_appoint_to_one_seat_at_once_one_is_told_that_it_is_full(TestStore db)
      throws Exception {
    TenantUser ann = begun(db);
    List<PersonId> people = new ArrayList<>();
    for (int i = 0; i < 6; i++) {
      people.add(new PersonId("person-" + i));
      does(db, ann, named(people.get(i), "Person " + i));
    }
    ExecutorService threads = Executors.newFixedThreadPool(people.size());
    List<Outcome<PeopleView>> outcomes = new ArrayList<>();
    try {
      List<Callable<Outcome<PeopleView>>> calls = new ArrayList<>();
      people.forEach(
          person ->
              calls.add(
                  () -> casework(db).people().execute(ann, lay(person), CommandOptions.now())));
      for (Future<Outcome<PeopleView>> future : threads.invokeAll(calls)) {
        outcomes.add(future.get());
      }
    } finally {
      threads.shutdownNow();
    }
    assertEquals(1, outcomes.stream().filter(Outcome.Done.class::isInstance).count());
    List<String> why =
        outcomes.stream()
            .filter(Outcome.Refused.class::isInstance)
            .flatMap(o -> ((Outcome.Refused<PeopleView>) o).reasons().stream())
            .map(Reason::message)
            .distinct()
            .toList();
    assertEquals(
        List.of("The place “Lay member” on Members' Group is full: its only place is taken."), why);
    assertEquals(
        1,
        db.get(tx -> tx.appointments().all(db.here())).stream()
            .filter(r -> r.kind().equals("seat"))
            .count());
  }

  @Test
  void and_what_is_withdrawn_is_in_no_list(TestStore db) {
    TenantUser ann = begun(db);
    PeopleView view = does(db, ann, named(BEN, "Ben Field"), lay(BEN));
    long sequence = view.roster().held().get(1).sequence();
    CommandOptions seen = CommandOptions.now().withVersionTag(view.tag());
    done(
        casework(db)
            .people()
            .execute(
                ann, new AppointmentCommand.WithdrawAppointment(sequence, "Another person"), seen));
    assertEquals(1, db.get(tx -> tx.appointments().all(db.here())).size());
    assertEquals(List.of(), db.get(tx -> tx.appointments().of(db.here(), BEN)));
    assertFalse(db.get(tx -> tx.appointments().partnershipsOf(BEN)).contains(db.here()));
    assertInstanceOf(
        Outcome.Changed.class,
        casework(db)
            .people()
            .execute(ann, new AppointmentCommand.WithdrawAppointment(sequence, ""), seen));
  }

  @Test
  void and_the_same_request_appoints_once(TestStore db) {
    TenantUser ann = begun(db);
    does(db, ann, named(BEN, "Ben Field"));
    CommandOptions keyed = CommandOptions.now().withKey(Optional.of("one-key-1"));
    done(casework(db).people().execute(ann, lay(BEN), keyed));
    done(casework(db).people().execute(ann, lay(BEN), keyed));
    assertEquals(4, entries(db, ann).size());
  }

  @Nested
  class The_first_people {
    @Test
    void are_appointed_once_and_again_only_if_there_is_no_business_unit(TestStore db) {
      begun(db);
      assertFalse(first(db).appoint(db.here(), List.of(ann())));
      assertFalse(first(db).appoint(db.here(), List.of(benThere())));
      assertEquals(2, entries(db, new TenantUser(db.here(), ANN)).size());
    }

    @Test
    void who_have_left_are_not_reappointed_on_restart(TestStore db) {
      AppointmentCommand.Appoint ended =
          new AppointmentCommand.Appoint(
              ANN,
              "council",
              MANAGER,
              TODAY.minusDays(9),
              Optional.of(TODAY.minusDays(1)),
              Map.of());
      assertTrue(
          first(db)
              .appoint(
                  db.here(), List.of(new InitialAppointmentService.First("Ann Carter", ended))));
      assertFalse(first(db).appoint(db.here(), List.of(ann())));
      assertTrue(first(db).appoint(db.here(), List.of(ann(), benThere())));
      assertTrue(casework(db).partnerships().caller(new TenantUser(db.here(), ANN)).isEmpty());
      assertTrue(casework(db).partnerships().caller(new TenantUser(db.here(), BEN)).isPresent());
    }

    @Test
    void whom_the_framework_excludes_make_startup_fail(TestStore db) {
      InitialAppointmentService.First wrong =
          new InitialAppointmentService.First(
              "Ann Carter", appointment(ANN, new HoldsPost("inspector"), Map.of()));
      IllegalStateException stopped =
          assertThrows(
              IllegalStateException.class, () -> first(db).appoint(db.here(), List.of(wrong)));
      assertTrue(stopped.getMessage().contains("is only open to staff of"), stopped.getMessage());
      assertEquals(List.of(), db.get(tx -> tx.appointments().people(db.here())));
    }
  }

  @Test
  void and_appointments_that_predate_the_journal_are_backfilled_once(TestStore db) {
    PanelFixture.manager(db, "ann");
    List<AppointmentRow> before = db.get(tx -> tx.appointments().all(db.here()));
    assertTrue(first(db).backfillJournal(db.here()));
    assertFalse(first(db).backfillJournal(db.here()));
    TenantUser ann = new TenantUser(db.here(), ANN);
    assertEquals(
        List.of("person-named", "appointed"),
        entries(db, ann).stream().map(StoredEntry::kind).toList());
    assertEquals(before, db.get(tx -> tx.appointments().all(db.here())));
    does(db, ann, named(BEN, "Ben Field"), lay(BEN));
    assertFalse(first(db).backfillJournal(db.there()));
  }

  @Test
  void and_no_partnership_shares_a_journal(TestStore db) {
    begun(db);
    PartnershipId partnership = db.there();
    assertTrue(first(db).appoint(partnership, List.of(benThere())));
    assertFalse(
        entries(db, new TenantUser(db.here(), ANN))
            .get(0)
            .subject()
            .equals(entries(db, new TenantUser(partnership, BEN)).get(0).subject()));
    assertEquals(
        List.of(new PersonRow(BEN, "Ben Field")),
        db.get(tx -> tx.appointments().people(partnership)));
  }
}
