package org.candour.application.cases.returns;

import static org.candour.application.PanelFixture.done;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.Casework;
import org.candour.application.PanelFixture;
import org.candour.application.cases.access.AccessView;
import org.candour.application.common.command.AccessCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.ReferralCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.CaseAccessRules;
import org.candour.domain.pathway.Owner;
import org.candour.domain.rule.Enforcement;
import org.candour.domain.rule.Rule;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.Northshire;
import org.candour.persistence.OnDatabase;
import org.candour.persistence.TestStore;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@OnDatabase
@DisplayName("A case access request that the panel answers")
class BodyAccessRequestTest {
  private static final PersonId CLERK = new PersonId("clerk");
  private static final LocalDate UNTIL = LocalDate.of(2026, 12, 1);

  private static Framework answeredByPanel() {
    Rule rule = Northshire.FIRST.bodies().get("panel").quorumRule().orElseThrow();
    return Northshire.having(
        new CaseAccessRules(
            List.of(new Owner.OfBody("panel", "Review Panel")),
            Optional.empty(),
            Optional.of(rule.at(Enforcement.REFUSE)),
            Map.of()),
        Map.of());
  }

  @Test
  void is_granted_when_the_last_required_member_agrees(TestStore db) {
    PanelFixture.appointed(db).appoint("clerk", "icb", "agency", Optional.empty());
    Casework casework =
        new Casework(db.store(), TestStore.newCache(answeredByPanel()), () -> TestStore.NOW);
    TenantUser clerk = new TenantUser(db.here(), CLERK);
    ReferralCommand.Refer referral = PanelFixture.referral("council");
    TenantUser manager = db.user("manager");
    String reference =
        done(casework.cases().refer(manager, referral, CommandOptions.now())).reference();
    done(casework.access().requestAccess(clerk, reference, "A sibling.", CommandOptions.now()));

    AccessCommand give = new AccessCommand.GrantAccess(CLERK, UNTIL);
    for (String member : List.of("director", "inspector", "nurse")) {
      TenantUser user = db.user(member);
      AccessView seen = casework.access().view(user, reference).orElseThrow();
      assertEquals(Optional.of("the Review Panel"), seen.together());
      assertEquals(1, seen.waiting().size());
      assertFalse(casework.access().hasAccess(clerk, reference), "before " + member);
      assertInstanceOf(
          Outcome.Refused.class,
          casework.access().execute(user, reference, give, CommandOptions.now()));
      done(
          casework
              .access()
              .execute(
                  user,
                  reference,
                  AccessCommand.ApproveAccessDecision.asMemberAgreement(give),
                  CommandOptions.now()));
    }
    assertTrue(casework.access().hasAccess(clerk, reference));
  }
}
