package org.candour.web.cases.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.files.AttachmentTarget;
import org.candour.application.cases.files.FileConcealment;
import org.candour.application.cases.files.FileView;
import org.candour.application.meetings.files.FilesView;
import org.candour.domain.journal.AttachedFile;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.web.CasePageFixture;
import org.candour.web.TestPageRenderer;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.form.FormPage;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("sampled")
@DisplayName("The page of files")
class FilesPageTest {
  private static final long LARGEST = 104_857_600;

  private static FileView file(
      long sequence, String name, FileView.State state, FileView... before) {
    return new FileView(
        sequence,
        new AttachedFile("f" + sequence, "application/pdf", 4_300_000, "00ff", Optional.empty()),
        Optional.empty(),
        Optional.empty(),
        name,
        "00ff",
        "Ann <b>",
        Instant.parse("2026-01-14T09:15:00Z"),
        state,
        false,
        FileConcealment.NONE,
        List.of(before),
        Optional.empty());
  }

  private static FilesView view(CaseView caseView, FileView... files) {
    return new FilesView(
        caseView.caller(),
        Optional.of(caseView),
        Optional.empty(),
        List.of(files),
        LARGEST,
        true,
        Set.of(4L));
  }

  private static String page(FilesView view, String replaces) {
    FilesPageLayout layout = FilesPageLayout.of(view);
    return TestPageRenderer.page(
        "files/files.vm", layout.page(), FilesPage.of(view, layout, "", replaces, List.of()));
  }

  @ParameterizedTest
  @MethodSource("org.candour.web.CasePageFixture#sample")
  void lists_files_and_accepts_uploads_under_any_framework(CasePageFixture scenes) {
    CaseView caseView = scenes.advance().view();
    String empty = page(view(caseView), "");
    assertTrue(empty.contains("No files have been attached yet"), empty);
    assertTrue(empty.contains("enctype=\"multipart/form-data\""), empty);
    assertTrue(empty.contains("The whole case"), empty);
    assertTrue(empty.contains("up to 100 MB at a time"), empty);
    FileView first = file(3, "First.pdf", FileView.State.OPENS);
    String page =
        page(
            view(
                caseView,
                file(4, "A <b>.pdf", FileView.State.OPENS, first),
                file(5, "New.pdf", FileView.State.BEING_CHECKED),
                file(6, "", FileView.State.ERASED)),
            "");
    assertTrue(page.contains("/files/f4\" download>A &lt;b&gt;.pdf</a> (4.1 MB)"), page);
    assertTrue(page.contains("First.pdf"), page);
    assertTrue(page.contains("being checked for viruses"), page);
    assertFalse(page.contains("/files/f5\""), page);
    assertTrue(page.contains("Erased file"), page);
    assertFalse(page.contains("<b>"), page);
  }

  @Test
  void asks_for_one_file_where_another_is_replaced_and_says_what_was_wrong_with_some() {
    CaseView caseView = CasePageFixture.any().view();
    FilesView view = view(caseView, file(4, "Old.pdf", FileView.State.OPENS));
    String page = page(view, "4");
    assertTrue(page.contains("Attach a new version of “Old.pdf”"), page);
    assertTrue(page.contains("name=\"replaces\" value=\"4\""), page);
    assertFalse(page.contains(" multiple"), page);
    FilesPageLayout layout = FilesPageLayout.of(view);
    FormPage partly =
        new FormPage(
            "files/files.vm",
            layout.page(),
            FilesPage.of(view, layout, "", "", List.of("One.pdf")));
    String rejected =
        TestPageRenderer.html(
            FormFlow.of(form -> partly)
                .reject(FormData.empty(), List.of(FieldError.input("files", "“Two” is empty."))));
    assertTrue(rejected.contains("<a href=\"#files\">“Two” is empty.</a>"), rejected);
    assertTrue(rejected.contains("<li>One.pdf</li>"), rejected);
  }

  @Test
  void offers_a_new_version_only_of_files_that_the_user_may_replace() {
    CaseView caseView = CasePageFixture.any().view();
    FilesView view =
        view(
            caseView,
            file(4, "Ours.pdf", FileView.State.OPENS),
            file(5, "Theirs.pdf", FileView.State.OPENS));

    assertThat(page(view, "")).contains("?replaces=4").doesNotContain("?replaces=5");
    assertThat(page(view, "5")).doesNotContain("name=\"replaces\"");
  }

  @Test
  void says_what_a_file_belongs_to_as_a_form_does() {
    assertEquals(new AttachmentTarget.InCase("K-1"), AttachmentTargetOptions.parse("K-1", ""));
    assertEquals(
        new AttachmentTarget.InCase(
            "K-1", Optional.of(new ReviewStepKey("review-1", "returns")), Optional.of("police")),
        AttachmentTargetOptions.parse("K-1", "review-1/returns/police"));
  }
}
