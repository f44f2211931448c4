package org.candour.application.policy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.time.LocalDate;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.Casework;
import org.candour.application.Commands;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.PolicyDraftCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.request.ReferenceDataCache;
import org.candour.application.common.store.policy.ChangedSentence;
import org.candour.application.common.store.policy.DraftRow.State;
import org.candour.application.common.store.policy.PolicyText;
import org.candour.application.people.InitialAppointmentService;
import org.candour.domain.body.appointment.HoldsPost;
import org.candour.domain.rule.Reason;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.NominatedGroupFixture;
import org.candour.persistence.OnDatabase;
import org.candour.persistence.TestStore;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@OnDatabase
@DisplayName("A draft of a policy")
class DraftServiceTest {
  private static final ReferenceDataCache POLICIES =
      TestStore.newCache(NominatedGroupFixture.FRAMEWORK);

  private static Casework casework(TestStore db) {
    return new Casework(db.store(), POLICIES, () -> TestStore.NOW);
  }

  /** Ann and Ben are the business unit. */
  private static TenantUser person(TestStore db, String id) {
    new InitialAppointmentService(db.store(), POLICIES, () -> TestStore.NOW)
        .appoint(db.here(), List.of(runs("ann"), runs("ben")));
    return db.user(id);
  }

  private static InitialAppointmentService.First runs(String id) {
    return new InitialAppointmentService.First(
        id,
        Commands.appoint(
            new PersonId(id), "council", new HoldsPost("manager"), LocalDate.of(2026, 1, 14)));
  }

  private static Outcome<DraftView> does(
      TestStore db, TenantUser user, PolicyDraftCommand command) {
    return casework(db).drafts().execute(user, command, CommandOptions.now());
  }

  private static DraftView done(TestStore db, TenantUser user, PolicyDraftCommand command) {
    Outcome<DraftView> outcome = does(db, user, command);
    return assertInstanceOf(Outcome.Done.class, outcome).result() instanceof DraftView draftView
        ? draftView
        : null;
  }

  private static PolicyDraftCommand begin() {
    return new PolicyDraftCommand.BeginDraft(Optional.empty(), Optional.empty());
  }

  @Test
  void begins_with_the_version_in_force_and_keeps_every_save(TestStore db) {
    TenantUser ann = person(db, "ann");
    DraftView begun = done(db, ann, begin());
    String id = begun.draft().id();
    assertEquals("name: " + db.here(), begun.policy().text());
    DraftView second = done(db, ann, new PolicyDraftCommand.ReviseDraft(id, 1, "name: New", ""));
    assertEquals(2, second.draft().revision());
    assertEquals(
        second.policy(), casework(db).drafts().open(ann).orElseThrow().policy(), "read again");
    DraftView undone = done(db, ann, new PolicyDraftCommand.UndoRevision(id, 2));
    assertEquals(begun.policy(), undone.policy());
    assertEquals(3, undone.draft().revision());
  }

  @Test
  void reverts_past_later_changes_only_when_confirmed(TestStore db) {
    TenantUser ann = person(db, "ann");
    DraftView begun = done(db, ann, begin());
    String id = begun.draft().id();
    done(db, ann, new PolicyDraftCommand.ReviseDraft(id, 1, "name: One", ""));
    done(db, ann, new PolicyDraftCommand.ReviseDraft(id, 2, "name: Two", ""));
    assertInstanceOf(
        Outcome.Changed.class, does(db, ann, new PolicyDraftCommand.UndoRevision(id, 2)));
    Outcome<DraftView> overtaken = does(db, ann, new PolicyDraftCommand.UndoUpTo(id, 2, 2));
    assertInstanceOf(Outcome.Changed.class, overtaken, "there was another since");
    assertEquals(begun.policy(), done(db, ann, new PolicyDraftCommand.UndoUpTo(id, 2, 3)).policy());
  }

  @Test
  void reports_a_merge_conflict_when_two_users_change_one_section(TestStore db) {
    TenantUser ann = person(db, "ann");
    TenantUser ben = person(db, "ben");
    String id = done(db, ann, begin()).draft().id();
    done(db, ann, new PolicyDraftCommand.ReviseDraft(id, 1, "name: Of Ann", ""));
    Outcome<DraftView> second =
        does(db, ben, new PolicyDraftCommand.ReviseDraft(id, 1, "name: Of Ben", ""));
    DraftView shown =
        (DraftView) assertInstanceOf(Outcome.Changed.class, second, second.toString()).current();
    assertEquals("name: Of Ann", shown.conflicts().get(0).newest());
    assertEquals("name: Of Ben", shown.policy().text());
    assertEquals(2, casework(db).drafts().open(ann).orElseThrow().draft().revision());
  }

  @Test
  void is_the_only_one_that_is_open_until_it_is_set_aside(TestStore db) {
    TenantUser ann = person(db, "ann");
    String first = done(db, ann, begin()).draft().id();
    assertInstanceOf(Outcome.Refused.class, does(db, ann, begin()));
    assertEquals(
        State.ASIDE, done(db, ann, new PolicyDraftCommand.ShelveDraft(first)).draft().state());
    done(db, ann, begin());
    assertInstanceOf(
        Outcome.Refused.class, does(db, ann, new PolicyDraftCommand.ResumeDraft(first)));
    assertEquals(2, casework(db).drafts().all(ann).size());
  }

  @Test
  void is_thrown_away_once_it_was_set_aside(TestStore db) {
    TenantUser ann = person(db, "ann");
    String draft = done(db, ann, begin()).draft().id();
    PolicyDraftCommand away = new PolicyDraftCommand.DeleteDrafts(Map.of(draft, 1));
    assertInstanceOf(Outcome.Refused.class, does(db, ann, away), "it is being written");
    done(db, ann, new PolicyDraftCommand.ShelveDraft(draft));
    PolicyDraftCommand old = new PolicyDraftCommand.DeleteDrafts(Map.of(draft, 2));
    assertInstanceOf(Outcome.Refused.class, does(db, ann, old), "somebody else wrote in it");
    assertEquals(draft, done(db, ann, away).draft().id());
    assertEquals(List.of(), casework(db).drafts().all(ann));
    assertInstanceOf(Outcome.NotFound.class, does(db, ann, away));
  }

  /** Uses drafts as commands of earlier releases left them. */
  @Test
  void explains_why_it_may_be_obsolete(TestStore db) {
    TenantUser ann = person(db, "ann");
    Instant later = TestStore.NOW.plusSeconds(60);
    Casework inAMinute = new Casework(db.store(), POLICIES, () -> later);
    for (String text : List.of("", "name: " + db.here(), "name: New", "name: By hand")) {
      String draft = done(db, ann, begin()).draft().id();
      if (!text.isEmpty()) {
        done(db, ann, new PolicyDraftCommand.ReviseDraft(draft, 1, "name: Other", ""));
        PolicyDraftCommand write = new PolicyDraftCommand.ReviseDraft(draft, 2, text, "");
        Casework when = text.endsWith("hand") ? inAMinute : casework(db);
        assertInstanceOf(
            Outcome.Done.class, when.drafts().execute(ann, write, CommandOptions.now()));
      }
      done(db, ann, new PolicyDraftCommand.ShelveDraft(draft));
    }
    assertEquals(
        List.of(
            "",
            "It has no changes.",
            "It is the same as version 1.",
            "It was created automatically and has not been edited since."),
        casework(db).drafts().aside(ann).stream().map(SetAsideDraftView::left).sorted().toList());
  }

  @Test
  void is_not_found_by_another_partnership(TestStore db) {
    DraftView begun = done(db, person(db, "ann"), begin());
    assertTrue(
        casework(db)
            .drafts()
            .draft(new TenantUser(db.there(), new PersonId("ann")), begun.draft().id())
            .isEmpty());
  }

  @Test
  void says_how_many_reverted_sentences_are_not_listed() {
    assertEquals(20, reasonsForReverting(20).size());
    assertEquals(
        "Your text would also undo 1 more change.", reasonsForReverting(21).get(20).message());
    assertEquals(
        "Your text would also undo 5 more changes.", reasonsForReverting(25).get(20).message());
  }

  private static List<Reason> reasonsForReverting(int count) {
    List<ChangedSentence> changes =
        Collections.nCopies(count, new ChangedSentence("Panel", "Three", "Four"));
    return new PolicyImportResult(new PolicyText("", ""), true, true, changes, List.of()).reasons();
  }
}
