package org.candour.web.cases.referral;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.deploy.publication.PublishingCase.done;

import org.candour.application.cases.CaseView;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.ProgressCommand;
import org.candour.application.common.command.PublicReferralCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.people.organisations.DirectoryView;
import org.candour.deploy.admin.InstallationFixture;
import org.candour.domain.body.Organisation;
import org.candour.domain.pathway.Referrer;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("database")
@Tag("long")
@DisplayName("A care home that refers through the public form")
class ReferrerInDirectoryTest {
  @Test
  void is_listed_once_gains_no_access_and_can_be_told() throws Exception {
    try (InstallationFixture installation = InstallationFixture.create()) {
      ReferralDesk desk = new ReferralDesk(installation);
      TenantUser mo = desk.user("mo");
      desk.changePolicy(
          "write: { duty: Report written,",
          "tell: { duty: Referrer notified, tells: the agency that referred,");
      CaseView view = desk.accept(desk.sent("A fall."));
      desk.accept(
          done(desk.send(
                  desk.answers("Again.")
                      .with(Referrer.ORGANISATION, "larch  house.")
                      .with(Referrer.EMAIL, "other@example.org")))
              .reference());
      done(
          desk.execute(
              "mo",
              new PublicReferralCommand.AddReferral(
                  done(desk.send(desk.answers("More.").with(Referrer.ORGANISATION, "Yew Lodge")))
                      .reference(),
                  view.reference())));

      DirectoryView directory = desk.casework.organisations().view(mo).orElseThrow();
      assertThat(directory.organisations())
          .extracting(Organisation::name)
          .containsExactly("Larch House", "Yew Lodge");
      Organisation home = directory.organisations().get(0);
      assertThat(home.referrer().orElseThrow().address()).isEqualTo(desk.address);
      assertThat(directory.contactsOf(home.id())).isEmpty();
      assertThat(view.assessment().reviews().get(0).agency()).isEqualTo(home.id());

      desk.mail();
      done(
          desk.casework
              .cases()
              .execute(
                  mo,
                  view.reference(),
                  new ProgressCommand.SendNotice("review-1", "tell"),
                  CommandOptions.now()));
      assertThat(desk.mail())
          .singleElement()
          .asString()
          .contains(desk.address, "About your referral")
          .doesNotContain(view.reference(), "Alder");
      desk.casework.notices().recordDelivered(desk.partnership);
      assertThat(
              desk.casework
                  .cases()
                  .view(mo, view.reference())
                  .orElseThrow()
                  .assessment()
                  .reviews()
                  .get(0)
                  .step("tell")
                  .orElseThrow()
                  .isDone())
          .isTrue();
    }
  }
}
