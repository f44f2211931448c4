package org.candour.persistence;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.body.appointment.HoldsPost;
import org.candour.casework.Casework;
import org.candour.casework.command.Command;
import org.candour.casework.command.Command.OnPolicy;
import org.candour.casework.command.Outcome;
import org.candour.casework.command.Terms;
import org.candour.casework.command.Who;
import org.candour.casework.people.FirstPeople;
import org.candour.casework.policy.AsideDraft;
import org.candour.casework.policy.DraftView;
import org.candour.casework.request.Policies;
import org.candour.casework.store.policy.DraftRow.State;
import org.candour.engine.Members;
import org.candour.tenancy.PersonId;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@OnDatabase
@DisplayName("A draft of a policy")
class DraftsTest {
  private static final Policies POLICIES = new Policies(new InventedTexts(Members.FRAMEWORK));

  private static Casework casework(TestStore db) {
    return new Casework(db.store(), POLICIES, () -> TestStore.NOW);
  }

  /** Ann and Ben are the business unit. */
  private static Who person(TestStore db, String id) {
    new FirstPeople(db.store(), POLICIES, () -> TestStore.NOW)
        .appoint(db.here(), List.of(runs("ann"), runs("ben")));
    return new Who(db.here(), new PersonId(id));
  }

  private static FirstPeople.First runs(String id) {
    return new FirstPeople.First(
        id,
        new Command.Appoint(
            new PersonId(id),
            "council",
            new HoldsPost("manager"),
            LocalDate.of(2026, 1, 14),
            Optional.empty(),
            Map.of()));
  }

  private static Outcome<DraftView> does(TestStore db, Who who, OnPolicy command) {
    return casework(db).drafts().on(who, command, Terms.now());
  }

  private static DraftView done(TestStore db, Who who, OnPolicy command) {
    Outcome<DraftView> outcome = does(db, who, command);
    return assertInstanceOf(Outcome.Done.class, outcome).now() instanceof DraftView it ? it : null;
  }

  private static OnPolicy begin() {
    return new Command.BeginDraft(Optional.empty(), Optional.empty());
  }

  @Test
  void begins_with_the_version_in_force_and_keeps_every_save(TestStore db) {
    Who ann = person(db, "ann");
    DraftView begun = done(db, ann, begin());
    String id = begun.draft().id();
    assertEquals("name: " + db.here(), begun.policy().text());
    DraftView second = done(db, ann, new Command.ReviseDraft(id, 1, "name: New", ""));
    assertEquals(2, second.draft().revision());
    assertEquals(
        second.policy(), casework(db).drafts().open(ann).orElseThrow().policy(), "read again");
    DraftView undone = done(db, ann, new Command.UndoRevision(id, 2));
    assertEquals(begun.policy(), undone.policy());
    assertEquals(3, undone.draft().revision());
  }

  @Test
  void goes_back_behind_later_changes_only_when_that_is_meant(TestStore db) {
    Who ann = person(db, "ann");
    DraftView begun = done(db, ann, begin());
    String id = begun.draft().id();
    done(db, ann, new Command.ReviseDraft(id, 1, "name: One", ""));
    done(db, ann, new Command.ReviseDraft(id, 2, "name: Two", ""));
    assertInstanceOf(Outcome.Changed.class, does(db, ann, new Command.UndoRevision(id, 2)));
    Outcome<DraftView> overtaken = does(db, ann, new Command.UndoUpTo(id, 2, 2));
    assertInstanceOf(Outcome.Changed.class, overtaken, "there was another since");
    assertEquals(begun.policy(), done(db, ann, new Command.UndoUpTo(id, 2, 3)).policy());
  }

  @Test
  void says_what_clashes_when_two_people_change_one_part(TestStore db) {
    Who ann = person(db, "ann");
    Who ben = person(db, "ben");
    String id = done(db, ann, begin()).draft().id();
    done(db, ann, new Command.ReviseDraft(id, 1, "name: Of Ann", ""));
    Outcome<DraftView> second = does(db, ben, new Command.ReviseDraft(id, 1, "name: Of Ben", ""));
    DraftView shown =
        (DraftView) assertInstanceOf(Outcome.Changed.class, second, second.toString()).now();
    assertEquals("name: Of Ann", shown.clashes().get(0).newest());
    assertEquals("name: Of Ben", shown.policy().text());
    assertEquals(2, casework(db).drafts().open(ann).orElseThrow().draft().revision());
  }

  @Test
  void is_the_only_one_that_is_open_until_it_is_set_aside(TestStore db) {
    Who ann = person(db, "ann");
    String first = done(db, ann, begin()).draft().id();
    assertInstanceOf(Outcome.Refused.class, does(db, ann, begin()));
    assertEquals(State.ASIDE, done(db, ann, new Command.SetDraftAside(first)).draft().state());
    done(db, ann, begin());
    assertInstanceOf(Outcome.Refused.class, does(db, ann, new Command.TakeUpDraft(first)));
    assertEquals(2, casework(db).drafts().all(ann).size());
  }

  @Test
  void is_thrown_away_once_it_was_set_aside(TestStore db) {
    Who ann = person(db, "ann");
    String draft = done(db, ann, begin()).draft().id();
    OnPolicy away = new Command.ThrowAwayDrafts(Map.of(draft, 1));
    assertInstanceOf(Outcome.Refused.class, does(db, ann, away), "it is being written");
    done(db, ann, new Command.SetDraftAside(draft));
    OnPolicy old = new Command.ThrowAwayDrafts(Map.of(draft, 2));
    assertInstanceOf(Outcome.Refused.class, does(db, ann, old), "somebody else wrote in it");
    assertEquals(draft, done(db, ann, away).draft().id());
    assertEquals(List.of(), casework(db).drafts().all(ann));
    assertInstanceOf(Outcome.NotFound.class, does(db, ann, away));
  }

  /** Uses drafts as commands of earlier releases left them. */
  @Test
  void says_why_it_may_be_left_over(TestStore db) {
    Who ann = person(db, "ann");
    Instant later = TestStore.NOW.plusSeconds(60);
    Casework inAMinute = new Casework(db.store(), POLICIES, () -> later);
    for (String text : List.of("", "name: " + db.here(), "name: New", "name: By hand")) {
      String draft = done(db, ann, begin()).draft().id();
      if (!text.isEmpty()) {
        done(db, ann, new Command.ReviseDraft(draft, 1, "name: Other", ""));
        OnPolicy write = new Command.ReviseDraft(draft, 2, text, "");
        Casework when = text.endsWith("hand") ? inAMinute : casework(db);
        assertInstanceOf(Outcome.Done.class, when.drafts().on(ann, write, Terms.now()));
      }
      done(db, ann, new Command.SetDraftAside(draft));
    }
    assertEquals(
        List.of(
            "",
            "A program wrote it at once, and nobody has written in it since.",
            "It says the same as version 1.",
            "Nobody wrote in it."),
        casework(db).drafts().aside(ann).stream().map(AsideDraft::left).sorted().toList());
  }

  @Test
  void is_not_found_by_another_partnership(TestStore db) {
    DraftView begun = done(db, person(db, "ann"), begin());
    assertTrue(
        casework(db)
            .drafts()
            .draft(new Who(db.there(), new PersonId("ann")), begun.draft().id())
            .isEmpty());
  }
}
