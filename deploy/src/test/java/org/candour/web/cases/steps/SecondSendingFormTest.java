package org.candour.web.cases.steps;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.candour.application.cases.CaseView;
import org.candour.application.common.command.TenantUser;
import org.candour.application.messaging.mail.EmailAvailability;
import org.candour.deploy.RenderedPages;
import org.candour.deploy.admin.InstallationFixture;
import org.candour.deploy.publication.PublishingCase;
import org.candour.domain.journal.EntryFlag;
import org.candour.engine.publication.PublicationChecklist;
import org.candour.web.common.form.FormData;
import org.eclipse.microprofile.config.Config;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("database")
@DisplayName("The form that records a second sending of a report")
class SecondSendingFormTest {
  @AutoClose private final InstallationFixture installation = InstallationFixture.create();

  private final PublishingCase publishing = new PublishingCase(installation);

  @Test
  void asks_for_no_reason_and_lifts_the_hold() {
    publishing.signedOff("Version one", "whole");
    publishing.waitDays(7);
    publishing.attachReport("Version two");
    publishing.signOff("whole");
    assertThat(RenderedPages.html(page().form("", "", false))).contains("Tell ministry again");

    FormData data =
        FormData.empty().with("seen", view().tag()).with("key", UUID.randomUUID().toString());
    assertThat(page().recordWithFollowing(view(), data, Map.of()).getStatus()).isEqualTo(303);

    assertThat(publishing.release().checklist())
        .isNotEmpty()
        .noneMatch(item -> item.state() == PublicationChecklist.State.MISSING);
    assertThat(view().history()).noneMatch(entry -> entry.verdict().has(EntryFlag.Kind.OVERRIDDEN));
  }

  @SuppressWarnings("UnnecessaryAssignment") // no container injects the services
  private StepController page() {
    StepController page =
        new StepController() {
          {
            partnership = publishing.partnership.value();
            caseService = publishing.casework.cases();
            review = PublishingCase.REVIEW;
            step = "notice";
            reference = publishing.reference;
          }

          @Override
          protected TenantUser user() {
            return publishing.user("mo");
          }

          @Override
          protected CaseView openCase() {
            return view();
          }
        };
    page.accessService = publishing.casework.access();
    page.attachments = publishing.attachments;
    page.noticeService = publishing.casework.notices();
    page.email =
        new EmailAvailability(
            (Config)
                Proxy.newProxyInstance(
                    getClass().getClassLoader(),
                    new Class<?>[] {Config.class},
                    (config, method, arguments) -> Optional.of("mail.example.org")));
    page.act = "do";
    return page;
  }

  private CaseView view() {
    return publishing.view(publishing.user("mo"), publishing.reference);
  }
}
