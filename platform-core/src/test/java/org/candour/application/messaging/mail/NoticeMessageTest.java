package org.candour.application.messaging.mail;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.candour.domain.pathway.Owner;
import org.candour.engine.CaseScenario;
import org.candour.engine.Northshire;
import org.candour.engine.PathwayFixtures;
import org.candour.engine.PeopleFixtures;
import org.junit.jupiter.api.Test;

class NoticeMessageTest {
  private static final Owner REFERRER = new Owner.WhoeverReferred("whoever referred");

  private static CaseScenario decided(Optional<String> says, Owner... whom) {
    return CaseScenario.referredUnder(Northshire.announcingDecision(says, whom)).decided("nothing");
  }

  private static CaseScenario approved(CaseScenario decided) {
    return decided
        .by(PeopleFixtures.SCRUTINEER)
        .does(CaseScenario.answers("scrutiny", "agree"))
        .by(PeopleFixtures.MANAGER)
        .reports(decided.now(), CaseScenario.answers("national", "accepted"));
  }

  private static String text(CaseScenario story) {
    return new NoticeMessage(story.assessment().reviews().get(0), story.step("family").step())
        .text();
  }

  @Test
  void gives_the_referrer_the_outcome_once_it_is_final() {
    CaseScenario decided = decided(Optional.empty(), REFERRER);

    assertThat(text(decided)).isEqualTo("A decision has been made on your referral.");
    assertThat(text(approved(decided)))
        .startsWith("The outcome of your referral is")
        .contains("nothing");
  }

  @Test
  void does_not_give_it_if_anyone_else_is_told_or_the_policy_has_its_own_words() {
    assertThat(text(approved(decided(Optional.empty(), REFERRER, PathwayFixtures.DIRECTOR))))
        .doesNotContain("nothing");
    assertThat(text(approved(decided(Optional.of("Please ring us."), REFERRER))))
        .isEqualTo("Please ring us.");
  }
}
