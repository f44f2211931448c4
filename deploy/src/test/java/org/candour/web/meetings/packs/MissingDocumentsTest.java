package org.candour.web.meetings.packs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.deploy.fixture.Commands.REVIEW;

import java.time.Duration;
import java.util.Map;
import org.candour.application.common.command.AgendaCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.meetings.packs.PackTarget;
import org.candour.deploy.demo.DemoFixture;
import org.candour.deploy.fixture.Values;
import org.candour.domain.time.AtInstant;
import org.candour.proof.ByteString;
import org.candour.web.common.UploadedFormFile;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("database")
@DisplayName("A file that is uploaded as a pack is sent")
class MissingDocumentsTest {
  private static final TenantUser MANAGER = Values.user("kent", "diane-whitlock");
  private static final String GROUP = "rapid-review-group";

  @Test
  void goes_in_the_pack_and_answers_the_question_about_it() throws Exception {
    try (DemoFixture demo = DemoFixture.withPeople("kent")) {
      String reference =
          demo.runUntil(
              MANAGER.partnership(),
              "Marcus, who is in care",
              line -> line.contains("papers-sent"));
      var item = new AgendaCommand.ListItem(reference, REVIEW, "decision");
      var start = new AtInstant(DemoFixture.START.plus(Duration.ofDays(7)));
      var meeting = new PackTarget.OfMeeting(GROUP, demo.book(MANAGER, GROUP, start, item));
      var missing = new MissingDocuments(demo.packs.dispatch(MANAGER, meeting).orElseThrow());

      assertThat(missing.attach(demo.attachments, file(reference, true)))
          .extracting(FieldError::control)
          .containsExactly(missing.field(reference));
      assertThat(missing.attach(demo.attachments, file(reference, false))).isEmpty();

      assertThat(demo.packs.dispatch(MANAGER, meeting).orElseThrow().contents().papers())
          .filteredOn(paper -> paper.title().contains("Notification.txt"))
          .hasSize(1);
      String answer = "answer-notification-in-pack";
      assertThat(missing.answered(FormData.empty(), file(reference, false)).text(answer))
          .isEqualTo("yes");
      assertThat(missing.answered(FormData.empty(), Map.of()).text(answer)).isEmpty();
    }
  }

  private static Map<String, UploadedFormFile> file(String reference, boolean tooLarge) {
    return Map.of(
        "file-" + reference,
        new UploadedFormFile("Notification.txt", ByteString.utf8("Invented."), tooLarge));
  }
}
