package org.candour.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.domain.journal.EntryBasis;
import org.candour.domain.journal.EntryFlag;
import org.candour.domain.rule.Citation;
import org.candour.domain.rule.Enforcement;
import org.candour.domain.rule.OverrideAuthority;
import org.candour.domain.rule.Reason;
import org.candour.domain.rule.Rule;
import org.candour.domain.rule.RuleId;
import org.candour.engine.validation.OverrideContext;
import org.candour.engine.validation.ValidationResult;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A rule that only certain users may override")
class OverrideAuthorityTest {
  private static final Rule RULE =
      new Rule(
          new RuleId("NS-X-01"),
          "Nothing is published over Christmas.",
          Enforcement.REFUSE_UNLESS_REASON,
          new Citation("Handbook", "Publication"),
          Optional.empty(),
          Optional.of(new OverrideAuthority(Map.of("chair", "Independent Chair"))),
          false,
          Optional.empty());

  private static ValidationResult judgement() {
    ValidationResult result = new ValidationResult();
    result.addViolation(Reason.of(RULE, "29 December is over Christmas."));
    return result;
  }

  private static OverrideContext asking(EntryBasis basis, String why, String... posts) {
    boolean runs = Set.of(posts).contains("business-manager");
    return new OverrideContext(
        basis, Optional.of(why), Set.of(posts), runs && basis == EntryBasis.REPORT);
  }

  private static List<EntryFlag.Kind> flags(OverrideContext override) {
    return judgement().verdict(override).marks().stream().map(EntryFlag::kind).toList();
  }

  @Test
  void is_overridden_by_an_authorised_user_with_a_reason() {
    OverrideContext chair = asking(EntryBasis.ACT, "The family asked for it.", "chair");
    assertEquals(List.of(), judgement().refusals(chair));
    assertEquals(List.of(EntryFlag.Kind.OVERRIDDEN), flags(chair));
  }

  @Test
  void refuses_other_users_and_names_who_may_override_it() {
    List<Reason> refused =
        judgement().refusals(asking(EntryBasis.ACT, "It suits us.", "business-manager"));
    assertEquals(1, refused.size());
    assertEquals(
        "Only the Independent Chair can depart from this rule, and must give a reason. If"
            + " they have, the business unit can record it as a past event with their name and"
            + " reason.",
        refused.get(0).remedy().orElseThrow());
    assertEquals(
        Enforcement.REFUSE,
        refused.get(0).rule().orElseThrow().level(),
        "no reason is asked for where none helps");
  }

  @Test
  void asks_an_authorised_user_for_a_reason() {
    List<Reason> refused = judgement().refusals(asking(EntryBasis.ACT, "", "chair"));
    assertEquals(
        "To go ahead anyway, enter a reason. It will be saved in the history.",
        refused.get(0).remedy().orElseThrow());
  }

  @Test
  void counts_as_overridden_if_the_business_unit_reports_it_and_as_breached_otherwise() {
    assertEquals(
        List.of(EntryFlag.Kind.OVERRIDDEN),
        flags(asking(EntryBasis.REPORT, "The chair said so.", "business-manager")));
    assertEquals(
        List.of(EntryFlag.Kind.BREACH),
        flags(asking(EntryBasis.REPORT, "The chair said so.", "nurse")));
  }

  @Test
  void is_flagged_as_reported_when_another_person_overrode_it() {
    OverrideContext told = asking(EntryBasis.REPORT, "The chair said so.", "business-manager");
    assertEquals(
        "29 December is over Christmas. The business unit reports that the Independent"
            + " Chair agreed to depart from the rule.",
        judgement().verdict(told).marks().get(0).says());
    assertEquals(
        "29 December is over Christmas.",
        judgement()
            .verdict(asking(EntryBasis.ACT, "The family asked for it.", "chair"))
            .marks()
            .get(0)
            .says());
  }

  @Test
  void may_have_a_reported_override_on_an_event_that_is_always_an_act() {
    OverrideContext told =
        asking(EntryBasis.REPORT, "The chair said so.", "business-manager").asAct();
    assertEquals(List.of(), judgement().refusals(told), "as of an appointment");
  }
}
