package org.candour.deploy.released;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.deploy.released.ReleasedPapers.DUDLEY_CASE;
import static org.candour.deploy.released.ReleasedPapers.DUDLEY_MANAGER;
import static org.candour.deploy.released.ReleasedPapers.MANAGER;
import static org.candour.deploy.released.ReleasedPapers.MINUTED_CASE;
import static org.candour.deploy.released.ReleasedPapers.PACKED_CASE;
import static org.candour.deploy.released.ReleasedPapers.RELEASE;
import static org.candour.deploy.released.ReleasedPapers.asWord;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.candour.application.reviews.reports.ReportView;
import org.candour.deploy.RenderedPages;
import org.candour.deploy.admin.InstallationFixture;
import org.candour.deploy.database.TestDatabase;
import org.candour.deploy.fixture.CaseworkFixture;
import org.candour.deploy.fixture.SignedReport;
import org.candour.web.common.MenuSection;
import org.candour.web.common.Page;
import org.candour.web.reviews.reports.ReportEditorPage;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A paper is rebuilt from the journal when it is read, so a change to its layout could reword what
 * somebody has already signed. Lines may break elsewhere, but the words and their order must stay.
 * A pack keeps its papers, but not its pages.
 */
@Tag("database")
@DisplayName("A paper that was signed, sent or confirmed in release 1.2.0")
class ReleasedPapersTest {
  private static final Path PAPERS = RELEASE.folder().resolve("papers");

  @Test
  void keeps_its_words_until_they_are_erased() throws Exception {
    TestDatabase database = RELEASE.loadDatabase();
    database.load(PAPERS.resolve("signed.sql.gz"));
    try (InstallationFixture installation = InstallationFixture.on(database.migrate())) {
      ReleasedPapers papers = new ReleasedPapers(installation.store());

      Map<String, String> printed = papers.printAll();
      SentPack pack = new SentPack(papers);
      pack.assertSamePapers(
          printed.getOrDefault(SentPack.FILE, ""), Files.readString(PAPERS.resolve(SentPack.FILE)));
      assertSameWordsAsReleased(printed);
      assertDraftAnalysisHasABox(papers);
      assertErasureReaches(papers);
      new SignedReport(
              installation, DUDLEY_MANAGER, DUDLEY_CASE, RELEASE.endOfDay().plusSeconds(60))
          .assertOnlyWithholdingChangesIt();
      List<String> packs = pack.oldAndNew();
      new ConfirmedMinutes(installation).assertOnlyErasureChangesThem();
      pack.assertUnchangedByNewMeaningsAndNames(installation, packs);
      SentPack.assertWithholdingReachesIt(installation);
    }
  }

  private static void assertSameWordsAsReleased(Map<String, String> printed) throws IOException {
    try (Stream<Path> files = Files.list(PAPERS)) {
      assertThat(files.map(file -> file.getFileName().toString()))
          .filteredOn(name -> name.endsWith(".txt"))
          .containsExactlyInAnyOrderElementsOf(printed.keySet());
    }
    SoftAssertions softly = new SoftAssertions();
    for (Map.Entry<String, String> paper : printed.entrySet()) {
      if (paper.getKey().equals(SentPack.FILE)) {
        continue;
      }
      softly
          .assertThat(withoutPageFurniture(paper.getValue()))
          .as(paper.getKey())
          .isEqualToNormalizingWhitespace(
              withoutPageFurniture(Files.readString(PAPERS.resolve(paper.getKey()))));
    }
    softly.assertAll();
  }

  /** New type moves the marking and page numbers, and sets the letterhead on one line. */
  private static String withoutPageFurniture(String text) {
    return text.replaceAll("OFFICIAL-SENSITIVE|Page \\d+ of \\d+| · ", " ");
  }

  /** On that release's policy, the section's only question is about good practice. */
  private static void assertDraftAnalysisHasABox(ReleasedPapers papers) {
    ReportView draft =
        papers.casework().reports().view(MANAGER, PACKED_CASE, "review-1").orElseThrow();
    Page page = Page.of(draft.caseView().caller(), MenuSection.BUSINESS, "Report");

    assertThat(
            RenderedPages.render("reports/editor.vm", page, ReportEditorPage.of(draft, "analysis")))
        .containsSubsequence(
            "Explain why things happened", "name=\"text\"", "name=\"report-answer-good-practice\"");
  }

  private static void assertErasureReaches(ReleasedPapers papers) throws IOException {
    CaseworkFixture office = papers::casework;
    office.eraseText(DUDLEY_MANAGER, DUDLEY_CASE, "severely underweight");
    office.eraseText(MANAGER, MINUTED_CASE, "Agencies did not share");
    office.eraseText(MANAGER, PACKED_CASE, "Kayla was found dead");

    assertThat(asWord(papers.dudleyReport()))
        .doesNotContain("severely underweight")
        .contains("Signed off by Marie Lennox");
    assertThat(asWord(papers.minutesOfACase()))
        .doesNotContain("Agencies did not share")
        .contains("Confirmed by David Oyelaran");
    assertThat(papers.pack())
        .doesNotContain("Kayla was found dead")
        .contains("The coroner has opened an inquest");
  }
}
