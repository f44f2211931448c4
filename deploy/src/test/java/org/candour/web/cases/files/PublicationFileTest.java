package org.candour.web.cases.files;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.candour.application.cases.files.AttachmentTarget;
import org.candour.application.meetings.files.FilesView;
import org.candour.deploy.admin.InstallationFixture;
import org.candour.deploy.publication.PublishingCase;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("database")
class PublicationFileTest {
  @AutoClose private final InstallationFixture installation = InstallationFixture.create();

  @Test
  void a_file_for_a_publication_is_not_called_published_and_leads_back_to_its_form() {
    PublishingCase review = new PublishingCase(installation);
    review.signedOff("Child A", "whole");
    review.attachPdf();

    FilesView view =
        review
            .attachments
            .list(review.user("mo"), new AttachmentTarget.InCase(review.reference))
            .orElseThrow();

    assertThat(FilesPage.of(view).files())
        .filteredOn(file -> file.name().equals("Copy.pdf"))
        .map(FilesPage.Line::where)
        .containsExactly("For publication");
    assertThat(AttachmentTargetOptions.publicationForm(view, "review-1/publish").orElseThrow())
        .endsWith("/reviews/review-1/publication/publish");
    assertThat(List.of("", "review-1/write", "review-9/publish"))
        .allMatch(to -> AttachmentTargetOptions.publicationForm(view, to).isEmpty());
  }
}
