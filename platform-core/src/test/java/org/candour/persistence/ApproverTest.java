package org.candour.persistence;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.lang.reflect.RecordComponent;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.body.appointment.HoldsPost;
import org.candour.casework.BehindThePages;
import org.candour.casework.Casework;
import org.candour.casework.command.Command;
import org.candour.casework.command.Outcome;
import org.candour.casework.command.Terms;
import org.candour.casework.command.Who;
import org.candour.casework.moves.TrialService;
import org.candour.casework.moves.TrialView;
import org.candour.casework.people.FirstPeople;
import org.candour.casework.policy.DraftView;
import org.candour.casework.policy.VersionView;
import org.candour.casework.request.Policies;
import org.candour.casework.request.PolicyTexts;
import org.candour.casework.store.StoredCalendar;
import org.candour.criteria.Value;
import org.candour.engine.Northshire;
import org.candour.engine.Pathway;
import org.candour.framework.Framework;
import org.candour.proof.Octets;
import org.candour.tenancy.PersonId;
import org.candour.time.WorkingCalendar;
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
  private static final PolicyTexts TEXTS =
      new PolicyTexts() {
        private final Framework first = approvedBySchools(Northshire.FIRST);
        private final Framework second = Northshire.version(2, FEBRUARY, Pathway.rapidReview(8));

        @Override
        public Map<String, Octets> shipped() {
          return Map.of();
        }

        @Override
        public Framework framework(Octets text) {
          return text.utf8().equals(SECOND) ? second : first;
        }

        @Override
        public WorkingCalendar calendar(String region, StoredCalendar stored) {
          return new WorkingCalendar(
              region, stored.version(), Map.of(), LocalDate.of(2028, 12, 31));
        }
      };

  private static Framework approvedBySchools(Framework plain) {
    RecordComponent[] parts = Framework.class.getRecordComponents();
    try {
      Object[] values = new Object[parts.length];
      for (int i = 0; i < parts.length; i++) {
        values[i] =
            parts[i].getName().equals("approving")
                ? Set.of("head")
                : parts[i].getAccessor().invoke(plain);
      }
      return Framework.class
          .getDeclaredConstructor(
              Arrays.stream(parts).map(RecordComponent::getType).toArray(Class<?>[]::new))
          .newInstance(values);
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("a framework", e);
    }
  }

  private static Command.Appoint holds(String person, String agency, String post) {
    return new Command.Appoint(
        new PersonId(person),
        agency,
        new HoldsPost(post),
        LocalDate.of(2026, 1, 14),
        Optional.empty(),
        Map.of());
  }

  @Test
  void sees_what_it_would_change_for_cases_that_do_not_open_by_their_days(TestStore db) {
    Policies policies = new Policies(TEXTS);
    new FirstPeople(db.store(), policies, () -> NOW)
        .appoint(
            db.here(),
            List.of(new FirstPeople.First("Ann Carter", holds("ann", "council", "manager"))));
    Who ann = new Who(db.here(), new PersonId("ann"));
    Who mo = new Who(db.here(), new PersonId("mo"));
    Casework casework = new Casework(db.store(), policies, () -> NOW);
    for (Command.OnPeople named :
        List.of(new Command.NamePerson(mo.person(), "Mo Hall"), holds("mo", "schools", "head"))) {
      AskedCase.done(casework.people().on(ann, named, Terms.now()));
    }
    Command.Refer referral =
        new Command.Refer(
            "rapid",
            "council",
            Map.of("child", new Value.YesNo(true), "abuse", new Value.YesNo(true)),
            Map.of("summary", new Value.Text("A fall.")));
    String reference =
        AskedCase.done(casework.cases().refer(ann, referral, Terms.now())).reference();
    assertTrue(casework.cases().view(mo, reference).isEmpty(), "it does not open for them");

    DraftView begun =
        AskedCase.done(
            casework
                .drafts()
                .on(ann, new Command.BeginDraft(Optional.empty(), Optional.empty()), Terms.now()));
    String draft = begun.draft().id();
    assertTrue(casework.versions().changesNothing(ann, begun));
    assertTrue(
        casework
                .versions()
                .on(ann, new Command.SendDraft(draft, 1, FEBRUARY, "Nothing."), Terms.now())
            instanceof Outcome.Refused,
        "there is nothing to approve");
    assertEquals(List.of("Mo Hall"), casework.versions().approvers(ann, Set.of(ann.person())));
    assertEquals(List.of(), casework.versions().approvers(ann, Set.of(ann.person(), mo.person())));
    AskedCase.done(
        casework.drafts().on(ann, new Command.ReviseDraft(draft, 1, SECOND, ""), Terms.now()));
    VersionView sent =
        AskedCase.done(
            casework
                .versions()
                .on(ann, new Command.SendDraft(draft, 2, FEBRUARY, "Two days less."), Terms.now()));
    VersionView waits = casework.versions().one(mo, sent.version()).orElseThrow();
    assertTrue(waits.approves());

    String tried = TrialService.version(sent.version());
    assertTrue(casework.trials().begin(mo, tried, Octets.utf8(SECOND)).isPresent());
    BehindThePages behind = new BehindThePages(casework, db.store(), policies, TEXTS, () -> NOW);
    while (behind.next(db.here(), "node")) {
      // until no work remains
    }
    TrialView.ChangeView change =
        casework.trials().view(mo, tried).orElseThrow().changes().stream()
            .filter(one -> one.step().equals("Return what you hold"))
            .findFirst()
            .orElseThrow();
    assertEquals(List.of(), change.cases(), "no name");
    assertEquals(1, change.count());
    assertTrue(change.unnamed().get(0).to().isPresent(), "the day");
    assertEquals(
        1, casework.trials().view(ann, tried).orElseThrow().changes().get(0).cases().size());

    AskedCase.done(
        casework
            .versions()
            .on(mo, new Command.ApproveVersion(sent.version(), sent.sha256()), Terms.now()));
    assertTrue(casework.trials().view(mo, tried).isEmpty(), "only while it waits for them");
  }
}
