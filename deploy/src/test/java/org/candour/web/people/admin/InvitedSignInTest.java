package org.candour.web.people.admin;

import static org.assertj.core.api.Assertions.assertThat;

import org.candour.deploy.demo.DemoFixture;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("database")
class InvitedSignInTest {
  private static final PartnershipId MK = new PartnershipId("mk-together");

  @AutoClose private final DemoFixture demo = DemoFixture.withPeople(MK.value());

  @Test
  @SuppressWarnings("UnnecessaryAssignment") // no container runs, so the test supplies the services
  void a_reviewer_lands_on_her_reviews_and_others_on_their_roles() {
    demo.run(MK, DemoFixture.scriptWith(MK, "appoint-reviewer"));
    InvitedSignIn signIn = new InvitedSignIn();
    signIn.partnershipService = demo.casework.partnerships();
    signIn.homeService = demo.casework.home();

    assertThat(signIn.landingUrl(MK.value(), new PersonId("miriam-aldous")))
        .isEqualTo("/p/mk-together/work");
    assertThat(signIn.landingUrl(MK.value(), new PersonId("imran-qureshi")))
        .contains("/people/person");
  }
}
