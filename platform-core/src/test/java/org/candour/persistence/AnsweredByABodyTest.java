package org.candour.persistence;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.casework.Casework;
import org.candour.casework.access.AccessView;
import org.candour.casework.command.Command;
import org.candour.casework.command.Outcome;
import org.candour.casework.command.Terms;
import org.candour.casework.command.Who;
import org.candour.casework.request.Policies;
import org.candour.casework.store.AppointmentRow;
import org.candour.casework.store.PersonRow;
import org.candour.criteria.Value;
import org.candour.engine.Northshire;
import org.candour.framework.Framework;
import org.candour.pathway.Access;
import org.candour.pathway.Owner;
import org.candour.rule.Enforcement;
import org.candour.rule.Rule;
import org.candour.tenancy.PersonId;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@OnDatabase
@DisplayName("A case access request that the panel answers")
class AnsweredByABodyTest {
  private static final PersonId CLERK = new PersonId("clerk");
  private static final LocalDate UNTIL = LocalDate.of(2026, 12, 1);

  private static Framework answeredByPanel() {
    Rule rule = Northshire.FIRST.bodies().get("panel").quorumRule().orElseThrow();
    return Northshire.having(
        new Access(
            List.of(new Owner.OfBody("panel", "Review Panel")),
            Optional.empty(),
            Optional.of(rule.at(Enforcement.REFUSE)),
            Map.of()),
        Map.of());
  }

  private static void appoint(
      TestStore db, String person, String agency, String kind, Optional<String> post) {
    db.run(
        tx -> {
          tx.appointments().know(db.here(), new PersonRow(new PersonId(person), person));
          tx.appointments()
              .appoint(
                  db.here(),
                  new AppointmentRow(
                      TestStore.id(),
                      new PersonId(person),
                      agency,
                      kind,
                      Optional.empty(),
                      post,
                      LocalDate.of(2026, 1, 1),
                      Optional.empty()));
        });
  }

  @Test
  void opens_it_with_the_last_member_that_is_needed(TestStore db) {
    appoint(db, "manager", "council", "post", Optional.of("manager"));
    appoint(db, "director", "council", "post", Optional.of("director"));
    appoint(db, "inspector", "police", "post", Optional.of("inspector"));
    appoint(db, "nurse", "icb", "post", Optional.of("nurse"));
    appoint(db, "clerk", "icb", "agency", Optional.empty());
    Casework casework =
        new Casework(
            db.store(), new Policies(new InventedTexts(answeredByPanel())), () -> TestStore.NOW);
    Who clerk = new Who(db.here(), CLERK);
    Command.Refer referral =
        new Command.Refer(
            "rapid",
            "council",
            Map.of("child", new Value.YesNo(true), "abuse", new Value.YesNo(true)),
            Map.of("summary", new Value.Text("A fall.")));
    Who manager = new Who(db.here(), new PersonId("manager"));
    String reference =
        AskedCase.done(casework.cases().refer(manager, referral, Terms.now())).reference();
    AskedCase.done(casework.access().ask(clerk, reference, "A sibling.", Terms.now()));

    Command.OnAccess give = new Command.GiveAccess(CLERK, UNTIL);
    for (String member : List.of("director", "inspector", "nurse")) {
      Who who = new Who(db.here(), new PersonId(member));
      AccessView seen = casework.access().view(who, reference).orElseThrow();
      assertEquals(Optional.of("the Review Panel"), seen.together());
      assertEquals(1, seen.waiting().size());
      assertFalse(casework.access().opens(clerk, reference), "before " + member);
      assertInstanceOf(
          Outcome.Refused.class, casework.access().on(who, reference, give, Terms.now()));
      AskedCase.done(
          casework
              .access()
              .on(who, reference, Command.AgreeOnAccess.forTheirPart(give), Terms.now()));
    }
    assertTrue(casework.access().opens(clerk, reference));
  }
}
