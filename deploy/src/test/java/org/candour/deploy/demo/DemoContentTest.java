package org.candour.deploy.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.deploy.fixture.Commands.REVIEW;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.candour.application.Casework;
import org.candour.application.cases.files.AttachmentTarget;
import org.candour.application.cases.files.FileView;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.disclosure.ReferredText;
import org.candour.application.common.lists.ListRows;
import org.candour.application.meetings.packs.PackListView;
import org.candour.application.meetings.packs.PackTarget;
import org.candour.application.meetings.packs.PackView;
import org.candour.application.records.subjectaccess.PersonQuery;
import org.candour.application.reporting.summary.ReviewSummaryQuery;
import org.candour.application.reviews.contacts.ContactLetter;
import org.candour.application.reviews.letters.LetterKind;
import org.candour.application.reviews.publication.ReleaseView;
import org.candour.deploy.fixture.Values;
import org.candour.document.write.pdf.PlainPassages;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;
import org.candour.engine.progress.FirstLimit;
import org.candour.engine.publication.PublicationChecklist;
import org.candour.engine.summary.ActionSummary;
import org.candour.engine.summary.ReviewSummary;
import org.candour.http.DemoSignIns;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("database")
@DisplayName("A first-time user of the demo")
class DemoContentTest {
  private static final PartnershipId MK = new PartnershipId("mk-together");
  private static final TenantUser MANAGER = user("grace-adeyemi");

  @AutoClose private static final DemoFixture demo = DemoFixture.copyOfAll();
  private static final Casework casework = demo.casework;

  private static String theCase;

  @BeforeAll
  static void start() throws Exception {

    demo.provisioner
        .bundled()
        .forEach(
            partnership -> {
              DemoHistory history = new DemoHistory(demo.provisioner, casework, demo.seeder);
              history.plan(partnership, new ImmediateTimeline(demo.clock));
            });

    demo.packPdfs.run("node", true);
    theCase = reference("Kayla Brennan");
  }

  private static List<ReviewSummary> history(String partnership, String manager) {
    return demo
        .read(Values.user(partnership, manager), request -> new ReviewSummaryQuery(request).read())
        .reviews()
        .stream()
        .filter(ReviewSummary::imported)
        .toList();
  }

  private static long lateDecisions(List<ReviewSummary> reviews) {
    return reviews.stream()
        .filter(review -> !review.limit().flatMap(FirstLimit::onTime).orElse(true))
        .count();
  }

  @ParameterizedTest
  @CsvSource({
    "mk-together, grace-adeyemi",
    "kent, diane-whitlock",
    "dudley, angela-dunn",
    "stockport, ben-yardley"
  })
  void a_real_partnership_has_three_unremarkable_years_of_history(
      String partnership, String manager) {
    List<ReviewSummary> reviews = history(partnership, manager);
    List<ActionSummary> actions =
        reviews.stream().flatMap(review -> review.actions().stream()).toList();

    assertThat(reviews.get(0).received()).isBefore(LondonTime.dayOf(casework.now()).minusYears(3));
    assertThat(reviews)
        .allMatch(review -> review.decided().isPresent())
        .anyMatch(review -> review.published().isPresent());
    assertThat(lateDecisions(reviews)).isZero();
    assertThat(actions).anyMatch(action -> action.effect().isPresent());
    assertThat(actions.stream().filter(action -> !action.onTime().orElse(true)))
        .hasSizeLessThan(actions.size() / 5);
  }

  @Test
  void is_given_no_work_for_a_group_that_has_never_met() {
    assertThat(casework.lists().work(MANAGER, true, 1).due().rows())
        .isNotEmpty()
        .noneMatch(row -> row.title().equals("Delivery Group"));
  }

  @Test
  void a_live_review_is_summarised_with_its_limit_outcome_and_publication() {
    assertThat(
            demo.read(user("grace-adeyemi"), request -> new ReviewSummaryQuery(request).read())
                .reviews())
        .filteredOn(review -> !review.imported() && review.published().isPresent())
        .isNotEmpty()
        .allSatisfy(
            review -> {
              assertThat(review.limit().flatMap(FirstLimit::met)).isPresent();
              assertThat(review.decided()).isPresent();
              assertThat(review.signedOff()).isPresent();
            });
  }

  private static TenantUser user(String person) {
    return new TenantUser(MK, new PersonId(person));
  }

  private static String reference(String about) {
    return demo.caseOf(MANAGER, about);
  }

  static List<DemoSignIns.Role> cards() {
    return DemoSignInProvider.bundledRoles();
  }

  @ParameterizedTest
  @MethodSource("cards")
  void finds_the_work_that_a_card_describes(DemoSignIns.Role role) {
    new DemoPromises(casework).assertKept(role);
  }

  @Test
  void starts_with_a_full_and_healthy_case() {
    new DemoPromises(casework).assertOpensOnFullHealthyCase(casework.now());
  }

  @Test
  void finds_one_delayed_review_whose_family_letter_gives_no_details() {
    new DemoPromises(casework).assertOneReviewIsDelayed();
    TenantUser unit = Values.user("dudley", "angela-dunn");
    String reference = demo.caseOf(unit, "Harold Nightingale");
    assertThat(
            casework
                .contacts()
                .letter(unit, reference, "relative-1", ContactLetter.DELAY)
                .orElseThrow()
                .toString())
        .contains("wait for a separate process")
        .doesNotContain("police", "criminal");
  }

  @Test
  void is_told_which_words_of_a_shared_file_matched() {
    assertThat(casework.referredTexts().list(MANAGER).orElseThrow())
        .flatMap(ReferredText::matches)
        .as("and no others, which the file may hide")
        .map(match -> match.before() + match.found() + match.after())
        .containsExactly("Paula");
  }

  @Test
  void opens_files_of_three_kinds() throws IOException {
    AttachmentTarget target = new AttachmentTarget.InCase(theCase);
    List<FileView> files = demo.attachments.list(MANAGER, target).orElseThrow().files();
    Set<String> endings =
        files.stream()
            .map(file -> file.name().replaceFirst(".*\\.", ""))
            .collect(Collectors.toSet());
    assertEquals(Set.of("pdf", "docx", "xlsx"), endings);
    for (FileView file : files) {
      ByteArrayOutputStream out = new ByteArrayOutputStream();
      demo.attachments.open(MANAGER, target, file.id()).orElseThrow().writeTo(out);
      assertEquals(file.file().length(), out.size(), file.name());
    }
  }

  @Test
  void reads_one_chronology_of_several_agencies() {
    var paper = casework.cases().paper(MANAGER, theCase, REVIEW, "child-chronology").orElseThrow();
    assertTrue(paper.merged().orElseThrow().lines().size() >= 8);
    assertEquals(5, paper.drawn().size());
  }

  @Test
  void has_the_pack_of_the_next_meeting() {
    ListRows.MeetingRow next =
        casework.lists().meetings(MANAGER).stream()
            .filter(meeting -> meeting.startsAt().start().isAfter(demo.clock.instant()))
            .findFirst()
            .orElseThrow();
    PackListView all =
        demo.packs
            .list(MANAGER, new PackTarget.OfMeeting(next.body(), next.meeting()))
            .orElseThrow();
    assertEquals(1, all.packs().size());
    assertTrue(all.packs().get(0).pages() > 3, all.packs().toString());
    assertEquals(0, all.newParts());
  }

  @Test
  void finds_one_review_published_and_one_in_which_the_search_finds_a_name() {
    assertTrue(
        demo.publicPage.site(MK).orElseThrow().releases().stream()
            .anyMatch(release -> release.title().endsWith("Adult Fern")));
    ReleaseView ready =
        demo.publications
            .view(MANAGER, reference("Dennis Harcourt"))
            .orElseThrow()
            .releases()
            .get(0);
    assertEquals(1, ready.search().orElseThrow().matches());
    assertTrue(
        ready.checklist().stream()
            .allMatch(item -> item.state() == PublicationChecklist.State.DONE));
  }

  @Test
  void finds_each_task_once_on_the_home_page() {
    List<List<Object>> tasks =
        casework.home().view(user("owen-pritchard")).orElseThrow().datedTasks().stream()
            .map(row -> List.<Object>of(row.reference(), row.name(), row.details().ownerName()))
            .toList();

    assertEquals(tasks.stream().distinct().toList(), tasks);
  }

  @Test
  void reads_a_complete_case_summary() {
    TenantUser unit = Values.user("dudley", "angela-dunn");
    String name = "Ruby Cartwright";
    String reference = demo.caseOf(unit, name);
    PackTarget target = new PackTarget.OfReview(reference, REVIEW);
    demo.packs.make(unit, target);
    demo.packPdfs.run("node", true);

    PackView.Part summary = demo.packs.view(unit, target, 1).orElseThrow().parts().get(0);
    assertThat(
            summary.passages().stream()
                .flatMap(PlainPassages::texts)
                .collect(Collectors.joining("\n")))
        .containsSubsequence(name, "born ", "What happened", "Parallel proceedings")
        .containsPattern("Safety \\(.+, as at \\d+ \\w+ \\d{4}\\)")
        .doesNotContain("Not recorded");
  }

  @Test
  void a_letter_gives_the_outcome_of_the_referral_and_not_a_later_decision() {
    assertThat(letterToReferrer(MANAGER, reference("Dennis Harcourt")))
        .contains(" a Safeguarding Adult Review.");
  }

  @Test
  void a_letter_does_not_address_the_agencies_task_to_the_referrer() {
    TenantUser manager = Values.user("kent", "diane-whitlock");
    assertThat(letterToReferrer(manager, "KE-2026-0002"))
        .contains("Agency summaries returned by")
        .doesNotContain("Send your");
  }

  private static String letterToReferrer(TenantUser user, String reference) {
    return casework
        .letters()
        .write(user, reference, REVIEW, LetterKind.REFERRER, "")
        .orElseThrow()
        .toString();
  }

  @Test
  void a_subject_access_search_names_a_risk_by_its_type() {
    PersonQuery query = new PersonQuery(List.of("few health visitors"), Optional.empty());
    assertThat(casework.subjectAccess().search(MANAGER, query, 1).orElseThrow().results().rows())
        .anySatisfy(found -> assertThat(found.title()).matches("(?i).*risk.* RISK-[-0-9]+"));
  }
}
