package org.candour.web.cases.steps;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.deploy.fixture.Commands.REVIEW;
import static org.candour.deploy.fixture.Values.YES;
import static org.candour.deploy.fixture.Values.choice;
import static org.candour.deploy.fixture.Values.words;

import jakarta.ws.rs.core.Response;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.candour.application.cases.CaseView;
import org.candour.application.common.command.ReferralCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.messaging.mail.EmailAvailability;
import org.candour.deploy.RenderedPages;
import org.candour.deploy.demo.DemoFixture;
import org.candour.deploy.fixture.Values;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.journal.ProgressEvent.NoticeSent;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.documents.ReviewDocuments;
import org.candour.proof.ByteString;
import org.candour.web.common.UploadedFormFile;
import org.candour.web.common.form.FormData;
import org.eclipse.microprofile.config.Config;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("database")
@DisplayName("The form for MK's threshold")
class FollowingTaskTest {
  private static final TenantUser MANAGER = Values.user("mk-together", "grace-adeyemi");
  private static final Map<String, UploadedFormFile> MINUTES =
      Map.of(
          "file-answer-strategy-minutes-file",
          new UploadedFormFile("Minutes.txt", ByteString.utf8("The minutes."), false));

  @AutoClose private DemoFixture demo;
  private String caseReference;

  @BeforeEach
  void start() throws Exception {
    demo = DemoFixture.withPeople("mk-together");
    demo.setEmail(MANAGER, new PersonId("imran-qureshi"), "Imran Qureshi", "imran@example.org");
    Map<String, Value> facts =
        Map.of("subject", choice("child"), "seriously-harmed", YES, "abuse", choice("known"));
    caseReference =
        demo.refer(
                MANAGER,
                new ReferralCommand.Refer(
                    "child-rapid-review", "mkcc", facts, Map.of("reason", words("Invented."))))
            .reference();
  }

  @Test
  void also_starts_the_review_and_takes_the_minutes() {
    assertThat(RenderedPages.html(page().form("", "", false)))
        .contains("value=\"begin\"", "A rapid review has started.", "value=\"strategy-minutes\"")
        .contains("name=\"file-answer-strategy-minutes-file\"", "formenctype");

    Response response = page().recordWithFollowing(view(), ticked("strategy-meeting"), MINUTES);

    assertThat(response.getStatus()).isEqualTo(303);
    assertThat(events())
        .filteredOn(ProgressEvent.StepDone.class::isInstance)
        .extracting("step")
        .containsExactly("threshold-agreement", "strategy-minutes");
    assertThat(events()).filteredOn(NoticeSent.class::isInstance).hasSize(1);
    ReviewStatus review = view().assessment().reviews().get(0);
    assertThat(
            ReviewDocuments.of(review, view().history())
                .latest("strategy-minutes-file", Optional.empty()))
        .isPresent();
  }

  @Test
  void does_nothing_more_if_the_threshold_is_not_met() {
    int before = events().size();

    page().recordWithFollowing(view(), ticked("not-met"), MINUTES);

    assertThat(events()).hasSize(before + 1).last().isInstanceOf(ProgressEvent.StepDone.class);
  }

  private FormData ticked(String option) {
    return FormData.empty()
        .with("seen", view().tag())
        .with("key", UUID.randomUUID().toString())
        .with("option", option)
        .with("then", "begin");
  }

  private List<JournalEvent> events() {
    return view().history().stream().map(JournalEntry::event).toList();
  }

  @SuppressWarnings("UnnecessaryAssignment") // no container injects the services
  private StepController page() {
    StepController page =
        new StepController() {
          {
            partnership = "mk-together";
            caseService = demo.casework.cases();
            review = REVIEW;
            step = "threshold-agreement";
            reference = caseReference;
          }

          @Override
          protected TenantUser user() {
            return MANAGER;
          }

          @Override
          protected CaseView openCase() {
            return view();
          }
        };
    page.accessService = demo.casework.access();
    page.attachments = demo.attachments;
    page.noticeService = demo.casework.notices();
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
    return demo.view(MANAGER, caseReference);
  }
}
