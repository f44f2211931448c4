package org.candour.web.cases.referral;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.util.Map;
import java.util.Optional;
import org.candour.domain.criteria.Value;
import org.candour.domain.time.OnDate;
import org.candour.engine.family.FamilyFields;
import org.candour.engine.family.FamilyMember;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A death in a referral that is added to a case")
class ReferredDeathTest {
  private static final FamilyMember LIVING = new FamilyMember("subject", Map.of());
  private static final FamilyMember OCTOBER = died(new Value.Partly(2026, Optional.of(10)));
  private static final FamilyMember NOVEMBER = died(new Value.Partly(2026, Optional.of(11)));
  private static final FamilyMember NINETEENTH =
      died(new Value.Moment(new OnDate(LocalDate.of(2026, 11, 19))));

  @Test
  void contradicts_the_case_only_if_both_cannot_be_true() {
    assertThat(notice(NINETEENTH, NOVEMBER)).contains("a fuller date");
    assertThat(notice(NINETEENTH, OCTOBER)).contains("different dates");
    assertThat(notice(NINETEENTH, LIVING)).contains("has died, and the case does not");
    assertThat(notice(NOVEMBER, NINETEENTH)).isEmpty();
    assertThat(notice(NOVEMBER, NOVEMBER)).isEmpty();
    assertThat(notice(LIVING, NOVEMBER)).isEmpty();
  }

  private static FamilyMember died(Value date) {
    return new FamilyMember("subject", Map.of(FamilyFields.DIED_ON, date));
  }

  private static String notice(FamilyMember referred, FamilyMember held) {
    return AddReferralForm.deathNotice(
        new AddReferralForm.Person("person-0", referred, "", false), held);
  }
}
