package org.candour.application.assurance.scrutiny;

import static org.candour.application.PanelFixture.done;
import static org.candour.application.PanelFixture.refusals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.candour.application.Casework;
import org.candour.application.CaseworkFixture;
import org.candour.application.Commands;
import org.candour.application.PanelFixture;
import org.candour.application.common.command.AccessCommand;
import org.candour.application.common.command.AppointmentCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.CorrectionCommand;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.PeopleCommand;
import org.candour.application.common.command.PersonCommand;
import org.candour.application.common.command.SamplingCommand;
import org.candour.application.common.command.ScrutinyCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.store.ReadKind;
import org.candour.application.common.store.StoredEntry;
import org.candour.application.records.audittrail.PeopleHistory;
import org.candour.domain.body.appointment.Holding;
import org.candour.domain.body.appointment.HoldsPost;
import org.candour.domain.body.appointment.WorksFor;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.ReviewEvent.ReviewOpened;
import org.candour.domain.journal.SamplingEvent.SampleDrawn;
import org.candour.domain.journal.ScrutinyEvent.ScrutinyNoted.Note;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.OnDate;
import org.candour.engine.NominatedGroupFixture;
import org.candour.engine.scrutiny.SampleDraw;
import org.candour.engine.scrutiny.SamplingFrame;
import org.candour.persistence.OnDatabase;
import org.candour.persistence.TestStore;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

@OnDatabase
@DisplayName("Samples are entries of their partnership's journal")
class AuditSamplerTest {
  private static final LocalDate TODAY = LocalDate.of(2026, 1, 14);
  private static final SamplingFrame YEAR =
      new SamplingFrame(TODAY.minusYears(1), TODAY.plusDays(30), Optional.empty());

  /** A partnership with its people, at a fixed time. */
  private record Fixture(TestStore db, Instant now) implements CaseworkFixture {
    static Fixture staffed(TestStore db) {
      Fixture at = new Fixture(db, TestStore.NOW);
      db.appointFirst(
          db.cache(NominatedGroupFixture.FRAMEWORK),
          at::now,
          "Ann Carter",
          appointment("ann", new HoldsPost("manager")));
      at.knows("ben", new HoldsPost("manager"));
      at.knows("sue", new HoldsPost("scrutineer"));
      at.knows("tom", new HoldsPost("scrutineer"));
      at.knows("dan", new HoldsPost("director"));
      at.appoints(
          new PersonCommand.NamePerson(new PersonId("officer"), "Officer"),
          Commands.appoint(new PersonId("officer"), "police", new WorksFor("police"), TODAY));
      return at;
    }

    static AppointmentCommand.Appoint appointment(String person, Holding holding) {
      return Commands.appoint(new PersonId(person), "council", holding, TODAY);
    }

    void knows(String person, Holding holding) {
      appoints(
          new PersonCommand.NamePerson(new PersonId(person), person + " <b>"),
          appointment(person, holding));
    }

    void appoints(PeopleCommand... commands) {
      for (PeopleCommand command : commands) {
        done(casework().people().execute(user("ann"), command, CommandOptions.now()));
      }
    }

    Fixture later(Duration time) {
      return new Fixture(db, now.plus(time));
    }

    @Override
    public Casework casework() {
      return db.casework(NominatedGroupFixture.FRAMEWORK, () -> now);
    }

    String refer() {
      return refer("officer", PanelFixture.referral("police"));
    }

    Set<String> refer(int cases) {
      return IntStream.range(0, cases)
          .mapToObj(i -> refer())
          .collect(Collectors.toCollection(TreeSet::new));
    }

    void declareConflict(String reference, String person) {
      changeAccess("ann", reference, Commands.conflict(person, "A cousin."));
    }

    void endConflict(String reference, String person) {
      changeAccess(
          "ann", reference, new AccessCommand.EndConflict(new PersonId(person), "Not a cousin."));
    }

    Outcome<SampleView> draws(String person, SamplingFrame frame, int size, String seed) {
      return casework()
          .scrutiny()
          .draw(
              user(person),
              new SamplingCommand.DrawSample(frame, size, seed),
              CommandOptions.now());
    }

    SampleView drawn(int size, String seed) {
      return done(draws("sue", YEAR, size, seed));
    }

    SampleView sees(String person, SampleView sample) {
      return casework().scrutiny().sample(user(person), sample.row().sequence()).orElseThrow();
    }

    PeopleHistory history(String person) {
      return casework().auditTrail().ofPartnership(user(person)).orElseThrow();
    }
  }

  private static List<String> references(SampleView sample) {
    return sample.cases().stream().map(SampleView.Drawn::reference).toList();
  }

  @Test
  void with_all_that_is_needed_to_draw_them_again_and_the_chain_verifies(TestStore db) {
    Fixture at = Fixture.staffed(db);
    Set<String> cases = at.refer(9);
    SampleView drawn = at.drawn(4, "48213377");
    assertEquals(new SampleDraw("48213377", 4).of(cases), references(drawn));
    PeopleHistory history = at.history("ann");
    assertTrue(history.chainHolds());
    StoredEntry last = history.stored().get(history.stored().size() - 1);
    assertEquals("sample-drawn", last.kind());
    assertEquals(drawn.row().sequence(), last.sequence());
    SampleDrawn kept = (SampleDrawn) history.entries().get(history.entries().size() - 1).event();
    assertEquals(
        new SampleDrawn(
            "48213377",
            4,
            Optional.empty(),
            YEAR.from(),
            YEAR.to(),
            9,
            SampleDraw.hash(cases),
            references(drawn)),
        kept);
    assertEquals("sue <b>", drawn.row().by());
  }

  @Nested
  class Permissions {
    @Test
    void only_the_scrutineer_may_draw(TestStore db) {
      Fixture at = Fixture.staffed(db);
      at.refer();
      assertEquals(
          List.of("Only the scrutineer can choose an audit sample."),
          refusals(at.draws("ann", YEAR, 4, "1")));
      for (String person : List.of("dan", "officer", "nobody")) {
        assertInstanceOf(Outcome.NotFound.class, at.draws(person, YEAR, 4, "1"), person);
      }
      at.drawn(4, "1");
    }

    @Test
    void the_business_unit_and_the_scrutineer_may_view(TestStore db) {
      Fixture at = Fixture.staffed(db);
      at.refer(3);
      SampleView drawn = at.drawn(2, "1");
      for (String person : List.of("sue", "tom", "ann")) {
        assertEquals(references(drawn), references(at.sees(person, drawn)), person);
        assertEquals(
            List.of(drawn.row()), at.casework().scrutiny().samples(at.user(person)).orElseThrow());
      }
      for (String person : List.of("dan", "officer", "nobody")) {
        assertTrue(at.casework().scrutiny().samples(at.user(person)).isEmpty(), person);
        assertTrue(
            at.casework().scrutiny().sample(at.user(person), drawn.row().sequence()).isEmpty(),
            person);
      }
      TenantUser tenantUser = new TenantUser(db.there(), new PersonId("sue"));
      assertTrue(at.casework().scrutiny().samples(tenantUser).isEmpty());
      assertTrue(at.casework().scrutiny().sample(tenantUser, drawn.row().sequence()).isEmpty());
      assertTrue(
          at.casework().scrutiny().sample(at.user("sue"), 1).isEmpty(), "an entry that is none");
    }
  }

  @Nested
  class A_case_in_which_a_user_has_a_conflict {
    @Test
    void is_never_drawn_by_them_and_counts_as_added_for_others(TestStore db) {
      Fixture at = Fixture.staffed(db);
      Set<String> cases = at.refer(6);
      String closed = cases.iterator().next();
      at.declareConflict(closed, "sue");
      cases.remove(closed);
      Fixture later = at.later(Duration.ofDays(1));
      SampleView drawn = later.drawn(50, "1");
      assertEquals(Optional.of(5), drawn.row().population());
      assertEquals(Optional.of(SampleDraw.hash(cases)), drawn.populationHash());
      assertFalse(references(drawn).contains(closed));
      assertEquals(
          Optional.of(new SampleView.Repeated(false, 6, 1, 0)),
          later.sees("tom", drawn).repeated());
      assertTrue(later.sees("sue", drawn).repeated().orElseThrow().same());
      assertTrue(
          references(done(later.draws("tom", YEAR, 50, "1"))).contains(closed),
          "to somebody else it is open");
    }

    @Test
    void is_not_revealed_by_its_name_or_any_count_or_hash_whether_drawn_or_not(TestStore db) {
      Fixture at = Fixture.staffed(db);
      Set<String> cases = at.refer(4);
      SampleView drawn = at.drawn(2, "1");
      for (String closed : cases) {
        at.declareConflict(closed, "ben");
        assertNothingRevealed(at, "ben", drawn);
        assertEquals(
            references(drawn).stream().filter(other -> !other.equals(closed)).toList(),
            references(at.sees("ben", drawn)));
        assertEquals(references(drawn), visibleSampleEvent(at, "ann").drawn());
        assertEquals(drawn, at.sees("ann", drawn), "to others nothing is closed");
        at.endConflict(closed, "ben");
        assertEquals(drawn, at.sees("ben", drawn), "nor to them any more");
        assertFalse(visibleSampleEvent(at, "ben").withheld());
      }
    }

    @Test
    void is_not_revealed_by_whether_it_falls_in_the_period(TestStore db) {
      Fixture at = Fixture.staffed(db);
      at.refer(2);
      SampleView drawn = at.drawn(2, "1");
      String after = at.later(Duration.ofDays(90)).refer();
      at.declareConflict(after, "tom");
      assertNothingRevealed(at, "tom", drawn);
    }

    @Test
    void is_hidden_from_the_user_who_drew_it_once_they_lose_access(TestStore db) {
      Fixture at = Fixture.staffed(db);
      String before = at.refer();
      at.refer(3);
      at.declareConflict(before, "sue");
      Fixture later = at.later(Duration.ofDays(1));
      SampleView drawn = later.drawn(2, "1");
      assertEquals(Optional.of(new SampleView.Repeated(true, 3, 0, 0)), drawn.repeated());
      assertEquals(Optional.of(3), drawn.row().population(), "what was closed is not behind it");
      later.later(Duration.ofDays(1)).declareConflict(references(drawn).get(0), "sue");
      assertNothingRevealed(later, "sue", drawn);
    }

    @Test
    void is_not_revealed_by_the_journal_to_users_who_see_no_samples(TestStore db) {
      Fixture at = Fixture.staffed(db);
      at.refer(2);
      at.drawn(2, "1");
      assertEquals(2, visibleSampleEvent(at, "ann").population());
      assertTrue(
          at.casework().scrutiny().samples(at.user("dan")).isEmpty(), "who appoints somebody");
      assertEquals(
          new SampleDrawn("1", 0, Optional.empty(), YEAR.from(), YEAR.to(), 0, "", List.of()),
          visibleSampleEvent(at, "dan"));
    }

    private void assertNothingRevealed(Fixture at, String person, SampleView drawn) {
      SampleView seen = at.sees(person, drawn);
      assertEquals(Optional.empty(), seen.populationHash());
      assertEquals(Optional.empty(), seen.drawn());
      assertEquals(Optional.empty(), seen.repeated());
      assertEquals(Optional.empty(), seen.row().size());
      assertEquals(Optional.empty(), seen.row().population());
      assertEquals(
          List.of(seen.row()), at.casework().scrutiny().samples(at.user(person)).orElseThrow());
      assertEquals(
          new SampleDrawn(
              "1", 0, Optional.empty(), YEAR.from(), YEAR.to(), 0, "", references(seen)),
          visibleSampleEvent(at, person));
      assertTrue(visibleSampleEvent(at, person).withheld());
      assertTrue(at.history(person).chainHolds());
    }

    private SampleDrawn visibleSampleEvent(Fixture at, String person) {
      List<JournalEntry> entries = at.history(person).entries();
      return (SampleDrawn) entries.get(entries.size() - 1).event();
    }
  }

  @Nested
  class Drawing_one_again {

    @Test
    void reflects_a_corrected_referral_date(TestStore db) {
      Fixture at = Fixture.staffed(db);
      Set<String> cases = at.refer(3);
      SamplingFrame day = new SamplingFrame(TODAY, TODAY, Optional.empty());
      SampleView drawn = done(at.draws("sue", day, 3, "1"));
      Fixture later = at.later(Duration.ofDays(1));
      String moved = cases.iterator().next();
      var view = later.view("ann", moved);
      long sequence =
          view.history().stream()
              .filter(e -> e.event() instanceof ReviewOpened)
              .findFirst()
              .orElseThrow()
              .sequence();
      done(
          later.attempt(
              "ann",
              moved,
              new CorrectionCommand.Correct(
                  sequence, "happened", new Value.Moment(new OnDate(TODAY.minusDays(2)))),
              CommandOptions.now().withVersionTag(view.tag())));
      SampleView seen = later.sees("sue", drawn);
      assertEquals(Optional.of(new SampleView.Repeated(false, 2, 0, 1)), seen.repeated());
      assertEquals(3, seen.cases().size(), "what was drawn was drawn");
    }
  }

  @Test
  void and_the_same_request_draws_once(TestStore db) {
    Fixture at = Fixture.staffed(db);
    at.refer(3);
    CommandOptions keyed = CommandOptions.now().withKey(Optional.of("one-key-1"));
    SamplingCommand.DrawSample command = new SamplingCommand.DrawSample(YEAR, 2, "1");
    SampleView first = done(at.casework().scrutiny().draw(at.user("sue"), command, keyed));
    SampleView again = done(at.casework().scrutiny().draw(at.user("sue"), command, keyed));
    assertEquals(first, again);
    assertEquals(1, at.casework().scrutiny().samples(at.user("sue")).orElseThrow().size());
    assertInstanceOf(
        Outcome.KeyReused.class,
        at.casework()
            .scrutiny()
            .draw(at.user("sue"), new SamplingCommand.DrawSample(YEAR, 2, "2"), keyed));
  }

  @Test
  void and_viewing_one_is_logged_in_its_cases_and_counts_their_notes(TestStore db) {
    Fixture at = Fixture.staffed(db);
    at.refer(3);
    SampleView drawn = at.drawn(2, "1");
    at.sees("tom", drawn);
    for (SampleView.Drawn otherDrawn : drawn.cases()) {
      assertEquals(
          Set.of("sue <b>", "tom <b>"),
          at
              .casework()
              .auditTrail()
              .accessLog(at.user("ann"), otherDrawn.reference(), 1)
              .orElseThrow()
              .rows()
              .stream()
              .filter(r -> r.kind() == ReadKind.SAMPLE)
              .map(r -> r.name())
              .collect(Collectors.toSet()));
    }

    at.onCase(
        "sue",
        references(drawn).get(1),
        new ScrutinyCommand.NoteScrutiny(Note.FINDING, "The letter is missing.", Optional.empty()));
    assertEquals(
        List.of(0, 1),
        at.sees("sue", drawn).cases().stream().map(SampleView.Drawn::notes).toList());
  }
}
