package org.candour.application.policy;

import static org.candour.application.PanelFixture.done;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.candour.application.BackgroundWork;
import org.candour.application.Casework;
import org.candour.application.Commands;
import org.candour.application.PanelFixture;
import org.candour.application.StubPolicyTextService;
import org.candour.application.common.command.AppointmentCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.PeopleCommand;
import org.candour.application.common.command.PersonCommand;
import org.candour.application.common.command.PolicyDraftCommand;
import org.candour.application.common.command.PolicyVersionCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.policytext.PolicyTextService;
import org.candour.application.common.request.ReferenceDataCache;
import org.candour.application.policy.casemigration.DryRunService;
import org.candour.application.policy.casemigration.DryRunView;
import org.candour.domain.body.appointment.HoldsPost;
import org.candour.domain.framework.Framework;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.Northshire;
import org.candour.engine.PathwayFixtures;
import org.candour.engine.RecordCopy;
import org.candour.persistence.OnDatabase;
import org.candour.persistence.TestStore;
import org.candour.proof.ByteString;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** The policy names a schools post as the approver of the business unit's drafts. */
@OnDatabase
@DisplayName("A policy approver outside the business unit")
class ApproverTest {
  private static final String SECOND = "second";
  private static final LocalDate FEBRUARY = LocalDate.of(2026, 2, 1);
  private static final Instant NOW = TestStore.NOW;

  /** The first version gives agencies 10 days, the second 8. */
  private static final PolicyTextService TEXTS =
      new StubPolicyTextService(
          approvedBySchools(Northshire.FIRST),
          ByteString.utf8(SECOND),
          Northshire.version(2, FEBRUARY, PathwayFixtures.rapidReview(8)));

  private static Framework approvedBySchools(Framework plain) {
    return RecordCopy.with(plain, "administration.approvingPosts", Set.of("head"));
  }

  private static AppointmentCommand.Appoint appointment(String person, String agency, String post) {
    return Commands.appoint(
        new PersonId(person), agency, new HoldsPost(post), LocalDate.of(2026, 1, 14));
  }

  @Test
  void sees_only_the_date_changes_for_cases_they_cannot_access(TestStore db) {
    ReferenceDataCache cache = new ReferenceDataCache(TEXTS);
    db.appointFirst(cache, () -> NOW, "Ann Carter", appointment("ann", "council", "manager"));
    TenantUser ann = db.user("ann");
    TenantUser mo = db.user("mo");
    Casework casework = new Casework(db.store(), cache, () -> NOW);
    for (PeopleCommand named :
        List.of(
            new PersonCommand.NamePerson(mo.person(), "Mo Hall"),
            appointment("mo", "schools", "head"))) {
      done(casework.people().execute(ann, named, CommandOptions.now()));
    }
    String reference =
        done(casework.cases().refer(ann, PanelFixture.referral("council"), CommandOptions.now()))
            .reference();
    assertTrue(casework.cases().view(mo, reference).isEmpty(), "it does not open for them");

    DraftView begun =
        done(
            casework
                .drafts()
                .execute(
                    ann,
                    new PolicyDraftCommand.BeginDraft(Optional.empty(), Optional.empty()),
                    CommandOptions.now()));
    String draft = begun.draft().id();
    assertTrue(casework.versions().changesNothing(ann, begun));
    assertTrue(
        casework
                .versions()
                .execute(
                    ann,
                    new PolicyVersionCommand.SubmitDraft(draft, 1, FEBRUARY, "Nothing."),
                    CommandOptions.now())
            instanceof Outcome.Refused,
        "there is nothing to approve");
    assertEquals(List.of("Mo Hall"), casework.versions().approvers(ann, Set.of(ann.person())));
    assertEquals(List.of(), casework.versions().approvers(ann, Set.of(ann.person(), mo.person())));
    done(
        casework
            .drafts()
            .execute(
                ann,
                new PolicyDraftCommand.ReviseDraft(draft, 1, SECOND, ""),
                CommandOptions.now()));
    VersionView sent =
        done(
            casework
                .versions()
                .execute(
                    ann,
                    new PolicyVersionCommand.SubmitDraft(draft, 2, FEBRUARY, "Two days less."),
                    CommandOptions.now()));
    VersionView waits = casework.versions().find(mo, sent.version()).orElseThrow();
    assertTrue(waits.approves());

    String tried = DryRunService.version(sent.version());
    assertTrue(casework.trials().begin(mo, tried, ByteString.utf8(SECOND)).isPresent());
    BackgroundWork behind =
        new BackgroundWork(
            casework.backgroundWorkTrigger(),
            casework.moves(),
            db.store(),
            cache,
            TEXTS,
            () -> NOW);
    while (behind.runNextBatch(db.here(), "node")) {
      // until no work remains
    }
    DryRunView.ChangeView change =
        casework.trials().view(mo, tried).orElseThrow().changes().stream()
            .filter(changeView -> changeView.step().equals("Return what you hold"))
            .findFirst()
            .orElseThrow();
    assertEquals(List.of(), change.cases(), "no name");
    assertEquals(1, change.count());
    assertTrue(change.unnamed().get(0).to().isPresent(), "the day");
    assertEquals(
        1, casework.trials().view(ann, tried).orElseThrow().changes().get(0).cases().size());

    done(
        casework
            .versions()
            .execute(
                mo,
                new PolicyVersionCommand.ApproveVersion(sent.version(), sent.sha256()),
                CommandOptions.now()));
    assertTrue(casework.trials().view(mo, tried).isEmpty(), "only while it waits for them");
  }
}
