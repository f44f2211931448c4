package org.candour.deploy.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.candour.deploy.demo.EvidenceFixture.MANAGER;
import static org.candour.deploy.demo.EvidenceFixture.MEMBER;
import static org.candour.deploy.demo.EvidenceFixture.SCRUTINEER;
import static org.candour.deploy.fixture.Commands.NOW;
import static org.candour.deploy.fixture.Commands.REVIEW;
import static org.candour.deploy.fixture.Commands.done;
import static org.candour.deploy.fixture.Values.pastFinding;
import static org.candour.deploy.fixture.Values.pastReview;

import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import javax.imageio.ImageIO;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.text.PDFTextStripper;
import org.apache.poi.xwpf.usermodel.XWPFDocument;
import org.candour.application.assurance.evidence.AgeGroup;
import org.candour.application.assurance.evidence.Evidence;
import org.candour.application.assurance.evidence.EvidenceArchive;
import org.candour.application.assurance.evidence.EvidenceSelection;
import org.candour.application.assurance.evidence.FileReason;
import org.candour.application.assurance.evidence.ReviewEvidence;
import org.candour.application.cases.files.AttachmentTarget;
import org.candour.application.cases.files.FileView;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.ReturnChangeCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.store.history.PastItem;
import org.candour.domain.journal.ActionPlanEvent;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.domain.time.LondonTime;
import org.candour.engine.summary.ActionSummary;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The tests share their partnership, so each uses its own theme and names. */
@Tag("database")
@DisplayName("The evidence for an inspector")
class EvidenceTest {
  @AutoClose private static final EvidenceFixture fixture = new EvidenceFixture();
  private static final LearningFixture demo = fixture.demo;

  private static void run(String reference, String name, String lines) {
    assertThat(demo.run(MANAGER, "- case of: " + name + "\n" + lines)).isEqualTo(reference);
  }

  private static List<String> accessLog(String reference) {
    return demo.read(
        MANAGER,
        request ->
            request
                .accessLog()
                .of(request.data().caseOf(reference).orElseThrow().id(), 1, request.data().names())
                .rows()
                .stream()
                .map(Object::toString)
                .toList());
  }

  private static List<String> references(EvidenceSelection selection) {
    return done(fixture.service.check(MANAGER, selection)).reviews().stream()
        .map(ReviewEvidence::reference)
        .toList();
  }

  private static String refusal(Outcome<?> outcome) {
    assertThat(outcome).isInstanceOf(Outcome.Refused.class);
    return ((Outcome.Refused<?>) outcome).reasons().get(0).message();
  }

  @Test
  void follows_a_review_from_its_findings_to_their_impact_with_the_bad_news_first()
      throws IOException {
    String reference = fixture.review("Edna Quarrie", "discharge");
    run(
        reference,
        "Edna Quarrie",
        """
        - do: agree-actions
          review: review-1
          recommendation: recommendation-1
          actions:
            - { what: Ring the next day., measure: An audit finds no gaps., agency: mkuh, by: T+1 }
            - { what: Buy a new system., measure: An audit finds no gaps., agency: mkuh, by: T+30 }
            - { what: Brief the wards., measure: An audit finds no gaps., agency: mkuh, by: T+30 }
        - { do: agree-actions, review: review-1, recommends: Mend the lift., actions: [{ what: Call the engineer., measure: An audit finds no gaps., agency: mkuh, by: T+90 }] }
        - { report: action-1, progress: done, text: Every ward has the new checklist. }
        - { do: answer-action, action: action-1, accepts: true }
        - { do: record-impact, action: action-1, result: improved, evidence: All 20 had a time. }
        - { report: action-3, progress: cannot, text: There is no money for it. }
        - { do: answer-action, action: action-3, accepts: true }
        - { report: action-4, progress: done, text: All were briefed. }
        - { do: answer-action, action: action-4, accepts: true }
        """);
    demo.waitDays(7);

    assertThat(fixture.download(SCRUTINEER, "discharge", Map.of()).document())
        .containsSubsequence(
            "1 review, with 1 finding and 4 actions on Discharge.",
            "1 action is overdue.",
            "1 action was closed without being completed.",
            "1 completed action has not been checked for impact.",
            "Ring the next day.",
            "Buy a new system.",
            reference + ": ",
            "Not published.",
            "Care had not restarted.",
            "Led to: Recommendation 1",
            "Confirm that care has restarted.",
            "Every ward has the new checklist.",
            "Measure of success: Every checklist has a time.",
            "Impact: Practice has improved",
            "All 20 had a time.",
            "There is no money for it.",
            "Impact: Not checked.",
            "1 more action from this review is not linked to this theme")
        .doesNotContain("Edna", "Quarrie", "lift", "engineer");
    assertThat(fixture.download(MANAGER, "", Map.of()).document()).contains("Call the engineer.");
    assertThat(accessLog(reference))
        .anyMatch(row -> row.contains("Imran") && row.contains("inspector, downloaded"));
  }

  @Test
  void a_reworded_recommendation_gives_its_earlier_words_with_the_same_protection()
      throws IOException {
    String reference = fixture.review("Ivo Tremlett", "information-sharing");
    run(
        reference,
        "Ivo Tremlett",
        """
        - { do: agree-actions, review: review-1, matchReason: The owner knows him., recommends: Visit Ivo Tremlett weekly., actions: [{ what: Book visits., measure: None is missed., agency: mkuh, by: T+90 }] }
        - { do: propose-recommendation, review: review-1, changes: recommendation-1, recommends: Ring on the day. }
        - { do: propose-recommendation, review: review-1, changes: recommendation-2, recommends: Visit those at risk. }
        - { do: do-step, review: review-1, step: referral-to-members }
        - { do: do-step, review: review-1, step: desktop-exercise, basis: report, happened: T+0 }
        - { do: do-step, review: review-1, step: learning, answer: plan }
        """);

    assertThat(fixture.download(SCRUTINEER, "", Map.of()).document())
        .containsSubsequence(
            "Ring on the day.",
            "Reworded on " + LondonTime.format(demo.today()) + ". It was: Confirm that care",
            "Visit those at risk.",
            "It was: [Left out: it may identify a person]",
            "Book visits.")
        .doesNotContain("Tremlett");
  }

  @Test
  void a_theme_with_no_findings_says_so_and_counts_the_reviews_that_it_could_have_missed()
      throws IOException {
    String other = fixture.review("Percy Oddie", "recording");
    String bare = demo.demoCase(MANAGER, "Theo Ashworth");

    assertThat(fixture.download(MANAGER, "modern-slavery", Map.of()).document())
        .contains(
            "No review in this period has a finding or recommendation on Modern slavery.",
            "no findings recorded, so a search by theme may miss",
            bare)
        .doesNotContain(other);
    assertThat(accessLog(other)).noneMatch(row -> row.contains("inspector"));
    EvidenceSelection year = fixture.on("");
    for (AgeGroup group : AgeGroup.values()) {
      assertThat(
              references(
                      new EvidenceSelection(
                          year.from(), year.to(), Optional.of(group), Optional.empty()))
                  .contains(bare))
          .as("a child's review among those of %s", group)
          .isEqualTo(group == AgeGroup.CHILDREN);
    }
  }

  @Test
  void selects_by_period_and_by_children_or_adults() throws IOException {
    LocalDate referred = LocalDate.of(2023, 1, 9);
    demo.installation.saveHistory(
        MANAGER.partnership(),
        List.of(
            pastReview(
                "SAR-7",
                "adult-rapid-review",
                referred,
                List.of(),
                pastFinding("p1", "Hoarding was seen as a choice.", List.of("self-neglect")))));
    Optional<String> theme = Optional.of("self-neglect");
    Optional<AgeGroup> adults = Optional.of(AgeGroup.ADULTS);

    assertThat(references(new EvidenceSelection(referred, referred, adults, theme)))
        .containsExactly("SAR-7");
    assertThat(
            references(
                new EvidenceSelection(referred, referred, Optional.of(AgeGroup.CHILDREN), theme)))
        .isEmpty();
    assertThat(
            references(
                new EvidenceSelection(
                    referred.minusYears(1), referred.minusDays(1), adults, theme)))
        .isEmpty();
    assertThat(references(fixture.on("self-neglect"))).as("long after it ended").isEmpty();
    assertThat(
            fixture
                .download(
                    MANAGER, new EvidenceSelection(referred, referred, adults, theme), Map.of())
                .document())
        .contains("Hoarding was seen as a choice.", "Imported from earlier records.")
        .doesNotContain("No recommendation or action is linked");
  }

  @Test
  void includes_an_ended_review_for_an_action_completed_or_checked_in_the_period()
      throws IOException {
    LocalDate referred = LocalDate.of(2015, 1, 9);
    LocalDate done = referred.plusYears(3);
    LocalDate checked = referred.plusYears(4);
    PastItem.Progress progress =
        new PastItem.Progress(
            "mkuh",
            ActionSummary.Status.REPORTED_DONE,
            Optional.of(done),
            Optional.of(done),
            Optional.of(ActionPlanEvent.ImpactChecked.Result.IMPROVED),
            Optional.of(checked));
    PastItem action =
        new PastItem(
            "a1", PastItem.Kind.ACTION, "1", "", "Train.", List.of(), false, progress, "", "");
    demo.installation.saveHistory(
        MANAGER.partnership(),
        List.of(pastReview("SAR-8", "adult-rapid-review", referred, List.of(), action)));

    assertThat(references(onDay(checked))).containsExactly("SAR-8");
    assertThat(references(onDay(done))).containsExactly("SAR-8");
    assertThat(references(onDay(done.minusDays(1)))).as("still open").containsExactly("SAR-8");
    assertThat(references(onDay(done.plusDays(1)))).isEmpty();
    assertThat(references(onDay(checked.plusDays(1)))).isEmpty();
    assertThat(fixture.download(MANAGER, onDay(checked), Map.of()).document())
        .containsSubsequence(
            "The totals include what these reviews did outside the period.",
            "practice has improved (1 action)");
  }

  private static EvidenceSelection onDay(LocalDate day) {
    return new EvidenceSelection(day, day, Optional.empty(), Optional.empty());
  }

  @Test
  void refuses_an_end_before_the_start_an_unknown_theme_and_any_other_reader() {
    var backwards =
        new EvidenceSelection(
            demo.today(), demo.today().minusDays(1), Optional.empty(), Optional.empty());

    assertThat(refusal(fixture.service.download(MANAGER, backwards, Map.of())))
        .isEqualTo("The end date must be the same as or after the start date.");
    assertThat(refusal(fixture.service.check(MANAGER, fixture.on("zebras")))).contains("themes");
    assertThat(fixture.service.choices(MEMBER)).isEmpty();
    assertThat(fixture.service.download(MEMBER, fixture.on(""), Map.of()))
        .isInstanceOf(Outcome.NotFound.class);
  }

  @Test
  void a_case_that_is_closed_to_the_reader_is_left_out_and_so_is_its_name_in_another()
      throws IOException {
    String closed = fixture.review("Hilda Brayshaw", "workload");
    String open = fixture.review("Cyril Nuttall", "workload");
    run(
        open,
        "Cyril Nuttall",
        """
        - { report: action-1, progress: under-way, text: The same ward cared for Hilda Brayshaw. }
        - { do: agree-actions, review: review-1, recommendation: recommendation-1, matchReason: The owner knows him., actions: [{ what: Visit Cyril weekly., measure: An audit finds no gaps., agency: mkuh, by: T+90 }] }
        """);
    demo.declareConflict(MANAGER, closed, SCRUTINEER.person());

    assertThat(fixture.download(SCRUTINEER, "workload", Map.of()).document())
        .contains(open, "[Left out: it may identify a person]", "Imran Qureshi cannot open")
        .doesNotContain(closed, "Hilda", "Cyril");
    assertThat(fixture.check(SCRUTINEER, "workload").omissions())
        .flatMap(Evidence.Omission::matches)
        .containsExactly("Cyril");
    assertThat(fixture.download(MANAGER, "workload", Map.of()).document())
        .contains(open, closed)
        .doesNotContain("Hilda", "Cyril", "cannot open");
  }

  @Test
  void a_file_that_matches_or_cannot_be_read_goes_only_with_a_reason() throws IOException {
    String reference = fixture.review("Mabel Thorogood", "training");
    fixture.attach(reference, "Audit.txt", "The first audit.");
    fixture.attach(reference, "Audit.txt", "The second audit.");
    FileView naming = fixture.attach(reference, "Notes.txt", "We visited Mabel on Monday.");
    FileView named = fixture.attach(reference, "Thorogood plan.txt", "A plan.");
    ByteArrayOutputStream png = new ByteArrayOutputStream();
    ImageIO.write(new BufferedImage(4, 4, BufferedImage.TYPE_INT_RGB), "png", png);
    FileView scan = fixture.attach(reference, 1, "Scan.png", png.toByteArray());

    EvidenceFixture.Download without = fixture.download(MANAGER, "training", Map.of());

    assertThat(without.files())
        .containsOnlyKeys("Evidence files/001 Audit.txt", "Evidence files/002 Audit.txt");
    assertThat(without.files().get("Evidence files/002 Audit.txt"))
        .asString(StandardCharsets.UTF_8)
        .isEqualTo("The second audit.");
    assertThat(without.document())
        .contains(
            "File 3, not sent: Notes.txt. It may identify a person.",
            "File 4, not sent: Name left out. It may identify a person.",
            "File 5, not sent: Scan.png. Candour could not read it",
            "has 2 of the 5 files")
        .doesNotContain("Mabel", "Thorogood");

    EvidenceFixture.Download with =
        fixture.download(
            MANAGER,
            "training",
            Map.of(
                named.id(),
                FileReason.REQUIRED_BY_INSPECTOR,
                scan.id(),
                FileReason.IDENTIFIES_NO_ONE));

    assertThat(with.files())
        .hasSize(4)
        .containsKeys("Evidence files/004 File.txt", "Evidence files/005 Scan.png");
    assertThat(with.document())
        .contains("Grace Adeyemi chose to send it")
        .doesNotContain("Thorogood");
    assertThat(accessLog(reference))
        .anyMatch(row -> row.contains("entry " + scan.sequence() + ". Reason: I have read it"))
        .noneMatch(row -> row.contains("in entry " + naming.sequence()));
  }

  @Test
  void a_restricted_file_never_goes_and_nor_does_one_that_repeats_a_restricted_answer()
      throws IOException {
    String secret = "The lodger was arrested at the harbour last spring.";
    String reference = fixture.review("Olive Pendrake", "supervision");
    FileView copy = fixture.attach(reference, "Intelligence.txt", "A source has spoken.");
    FileView quoting = fixture.attach(reference, "Summary.txt", secret);
    fixture.attach(reference, "Rota.txt", "The new rota.");
    run(
        reference,
        "Olive Pendrake",
        """
        - { report: action-1, progress: under-way, text: %s }
        - { do: name-agencies, review: review-1, agencies: [mkuh] }
        - { do: do-step, review: review-1, step: agency-information, agency: mkuh, answer: return, answers: { what-is-known: %s }, basis: report, happened: T+0 }
        """
            .formatted(secret, secret));
    FileView original =
        fixture.attach(
            new AttachmentTarget.InCase(
                reference,
                Optional.of(new ReviewStepKey(REVIEW, "agency-information")),
                Optional.of("mkuh")),
            "Original.txt",
            "A source has spoken.".getBytes(StandardCharsets.UTF_8));
    var restriction =
        new ReturnChangeCommand.RestrictReturn(
            REVIEW,
            "agency-information",
            "mkuh",
            Set.of("what-is-known"),
            Set.of(original.sequence()));
    done(demo.casework.returnRequests().change(MANAGER, reference, restriction, NOW));

    for (TenantUser reader : List.of(MANAGER, SCRUTINEER)) {
      EvidenceFixture.Download download = fixture.download(reader, "supervision", Map.of());
      assertThat(download.files().keySet()).singleElement().asString().endsWith("Rota.txt");
      assertThat(download.document()).doesNotContain("lodger", "Intelligence");
      for (FileView file : List.of(copy, quoting, original)) {
        Map<String, FileReason> reason = Map.of(file.id(), FileReason.REQUIRED_BY_INSPECTOR);
        assertThat(refusal(fixture.service.download(reader, fixture.on("supervision"), reason)))
            .contains("cannot be sent");
      }
    }
  }

  @Test
  void a_file_that_hides_something_goes_without_it_whoever_downloads() throws IOException {
    ByteArrayOutputStream word = new ByteArrayOutputStream();
    try (XWPFDocument document = new XWPFDocument()) {
      document.createParagraph().createRun().setText("The audit found no gaps.");
      document
          .getLastParagraph()
          .getCTP()
          .addNewDel()
          .addNewR()
          .addNewDelText()
          .setStringValue("Marigold");
      document.write(word);
    }
    fixture.attach(
        fixture.review("Walter Ingleby", "policies"), 1, "Audit.docx", word.toByteArray());

    for (var reader : List.of(MANAGER, SCRUTINEER)) {
      EvidenceFixture.Download copy = fixture.download(reader, "policies", Map.of());
      assertThat(copy.files()).containsOnlyKeys("Evidence files/001 Audit.docx (copy).pdf");
      try (PDDocument pdf = Loader.loadPDF(copy.files().values().iterator().next())) {
        assertThat(new PDFTextStripper().getText(pdf))
            .contains("no gaps")
            .doesNotContain("Marigold");
      }
      assertThat(copy.document()).contains("a copy without the original’s hidden content");
    }
  }

  @Test
  void its_progress_shows_while_it_is_written_and_not_after_it_has_failed() {
    fixture.attach(fixture.review("Ivy Scrimshaw", "thresholds"), "Guide.txt", "The new guide.");
    EvidenceArchive archive =
        done(fixture.service.download(MANAGER, fixture.on("thresholds"), Map.of()));
    List<Optional<Integer>> seen = new ArrayList<>();
    OutputStream broken =
        new OutputStream() {
          @Override
          public void write(int next) throws IOException {
            seen.add(fixture.service.progress(MANAGER));
            seen.add(fixture.service.progress(SCRUTINEER));
            throw new IOException("The browser has gone");
          }
        };

    assertThatIOException().isThrownBy(() -> archive.writeTo(broken));
    assertThat(seen).containsExactly(Optional.of(30), Optional.empty());
    assertThat(fixture.service.progress(MANAGER)).isEmpty();
  }
}
