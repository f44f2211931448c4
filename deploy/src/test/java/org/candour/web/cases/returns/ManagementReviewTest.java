package org.candour.web.cases.returns;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.deploy.fixture.Commands.REVIEW;
import static org.candour.deploy.fixture.Commands.done;
import static org.candour.deploy.fixture.Values.user;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.text.PDFTextStripper;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.family.CaseChronology;
import org.candour.application.cases.returns.ReturnLocator;
import org.candour.application.cases.returns.ReturnView;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.ProgressCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.meetings.packs.PackTarget;
import org.candour.application.messaging.mail.RenderedMail;
import org.candour.deploy.demo.DemoFixture;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Chronology;
import org.candour.domain.time.AtInstant;
import org.candour.domain.time.OnDate;
import org.candour.web.cases.family.PeopleConcerned;
import org.candour.web.common.form.FormData;
import org.candour.web.common.savedforms.UnsentDrafts;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("database")
@DisplayName("A management review")
class ManagementReviewTest {
  private static final TenantUser UNIT = user("mk-together", "grace-adeyemi");
  private static final TenantUser CONTACT = user("mk-together", "colin-west");
  private static final TenantUser PANEL_MEMBER = user("mk-together", "tom-ferris");
  private static final String STEP = "imrs-returned";

  @AutoClose private static final DemoFixture demo = DemoFixture.withPeople("mk-together");

  private static String reference;

  /** The council repeats one entry exactly and one with other words, and adds a third. */
  @BeforeAll
  static void sendTheCouncils() {
    demo.setEmail(UNIT, CONTACT.person(), "Colin West", "colin.west@example.org");
    reference = demo.runScript(UNIT.partnership(), "management-reviews");
    Value entries =
        new Value.Rows(
            List.of(
                entry("2026-01-05", "Visited at home."),
                entry("2026-02-02", "Closed it by letter."),
                entry("2026-04-01", "Rang his sister.")));
    done(
        demo.casework
            .cases()
            .execute(
                UNIT,
                reference,
                new ProgressCommand.DoStep(
                    REVIEW,
                    STEP,
                    Optional.of("mkcc"),
                    Optional.of("review"),
                    Map.of("chronology", entries)),
                CommandOptions.now().reportedAt(new AtInstant(demo.clock.instant()))));
  }

  private static Map<String, Value> entry(String day, String event) {
    return Map.of(
        Chronology.DAY,
        new Value.Moment(new OnDate(LocalDate.parse(day))),
        Chronology.EVENT,
        new Value.Text(event));
  }

  private static ReturnView owedBy(TenantUser user, String agency) {
    return demo.casework
        .returns()
        .view(user, new ReturnLocator(reference, REVIEW, STEP, agency))
        .orElseThrow();
  }

  @Test
  void adds_to_the_chronology_all_but_the_entries_that_its_agency_has_sent() {
    assertThat(CaseChronology.of(demo.view(UNIT, reference)).events())
        .extracting(event -> event.text(Chronology.EVENT))
        .containsExactly(
            "Visited at home.",
            "Visited at home.",
            "Closed the case.",
            "Closed it by letter.",
            "Missed a clinic.",
            "Rang his sister.");
    assertThat(
            demo.casework
                .cases()
                .paper(UNIT, reference, REVIEW, "adult-chronology")
                .orElseThrow()
                .merged()
                .orElseThrow()
                .lines())
        .extracting(line -> line.agency().orElseThrow())
        .containsExactly("mkcc", "cnwl", "mkcc", "mkcc", "cnwl", "mkcc");
  }

  @Test
  void is_asked_for_by_name_and_not_as_a_first_information_request() {
    demo.advance(Duration.ofMinutes(10));

    assertThat(demo.mail(UNIT.partnership()))
        .flatExtracting(RenderedMail::items)
        .filteredOn(item -> item.link().path().contains(STEP))
        .isNotEmpty()
        .allSatisfy(
            item -> {
              assertThat(item.subject()).contains("management review");
              assertThat(item.toString())
                  .contains("secure your records", "do not discuss")
                  .doesNotContain("information request");
            });
  }

  @Test
  void is_merged_in_the_same_way_in_a_pack() throws IOException {
    CaseView.MeetingLink meeting = demo.view(UNIT, reference).meetings().get(0);
    PackTarget target = new PackTarget.OfMeeting(meeting.body(), meeting.meeting());
    done(demo.packs.make(UNIT, target));
    demo.packPdfs.run("node", true);
    assertThat(demo.packs.requestPdf(UNIT, target, 1)).isPresent();
    demo.packPdfs.run("node", true);
    ByteArrayOutputStream pdf = new ByteArrayOutputStream();
    demo.packs.open(UNIT, target, 1).orElseThrow().content().writeTo(pdf);

    try (PDDocument document = Loader.loadPDF(pdf.toByteArray())) {
      String text = new PDFTextStripper().getText(document);
      String merged = text.substring(text.lastIndexOf("What happened"));
      assertThat(merged).contains("Closed the case.", "Closed it by letter.", "Rang his sister.");
      assertThat(merged.split("Visited at home", -1)).hasSize(3);
    }
  }

  @Test
  void shows_an_agency_only_its_own_earlier_entries_and_asks_for_additions() {
    ChronologyPage page =
        ChronologyPage.of(
            DraftChronology.of(owedBy(CONTACT, "cnwl")).orElseThrow(),
            1,
            "",
            FormData.empty(),
            List.of());

    assertThat(page.earlier().rows())
        .extracting(row -> row.get(page.earlier().heads().indexOf("What happened")))
        .containsExactly("Visited at home.", "Missed a clinic.");
    assertThat(page.earlier().prompt()).contains("already sent 2 entries");
    assertThat(EarlierEntries.of(owedBy(PANEL_MEMBER, "tvp")).prompt()).isEmpty();
  }

  @Test
  void says_whom_to_search_for_to_a_contact_and_to_a_panel_member() {
    for (ReturnView view : List.of(owedBy(CONTACT, "cnwl"), owedBy(PANEL_MEMBER, "tvp"))) {
      List<PeopleConcerned.Person> people =
          ReturnPage.of(
                  view,
                  List.of(),
                  UnsentDrafts.NONE,
                  FormData.empty(),
                  List.of(),
                  demo.clock.instant(),
                  1)
              .request()
              .people();

      assertThat(people).extracting(PeopleConcerned.Person::name).startsWith("Raymond Tolley");
      assertThat(people)
          .extracting(person -> person.name() + ", " + person.born() + ". " + person.description())
          .contains("Sandra Wickes, born 4 March 1962. Sister. 4 Example Close");
    }
  }
}
