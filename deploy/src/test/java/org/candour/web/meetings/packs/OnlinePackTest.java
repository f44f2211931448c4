package org.candour.web.meetings.packs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.deploy.fixture.Commands.done;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.files.AttachmentTarget;
import org.candour.application.cases.files.IncomingFile;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.ReturnChangeCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.meetings.packs.PackTarget;
import org.candour.application.meetings.packs.PackView;
import org.candour.deploy.RenderedPages;
import org.candour.deploy.demo.DemoFixture;
import org.candour.deploy.fixture.Values;
import org.candour.domain.journal.ReviewStepKey;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.Element;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("database")
@DisplayName("A pack that is read online")
class OnlinePackTest {
  private static final TenantUser UNIT = Values.user("kent", "diane-whitlock");
  private static final String STEP = "agency-summaries";

  @AutoClose private final DemoFixture demo = DemoFixture.withPeople("kent");

  private final String reference = demo.runScript(UNIT.partnership(), "kent-pack");

  private void attach(String name, Optional<String> agency) throws IOException {
    done(
        demo.attachments.attach(
            UNIT,
            new AttachmentTarget.InCase(
                reference, agency.map(any -> new ReviewStepKey("review-1", STEP)), agency),
            new IncomingFile(name, new ByteArrayInputStream(name.getBytes(StandardCharsets.UTF_8))),
            CommandOptions.now()));
  }

  private Document page(PackTarget target) {
    PackView view = demo.packs.view(UNIT, target, 1).orElseThrow();
    PackPageLayout layout =
        PackPageLayout.of(view.caller(), target, view.inCase(), view.atMeeting(), "The pack");
    return Jsoup.parse(
        RenderedPages.render(
            "packs/pack.vm", layout.page(), PackPage.of(view, layout, false, false)));
  }

  private static Element paper(Document page, String title) {
    return page.expectFirst(".cd-pack__paper:has(h2:contains(" + title + "))");
  }

  /** Returns each link of a paper, with the title of the paper that it leads to. */
  private static List<String> links(Document page, String title) {
    return paper(page, title).select("a[href^=#part-]").stream()
        .map(
            link ->
                link.text() + " > " + page.select("li:has(" + link.attr("href") + ") h2").text())
        .toList();
  }

  @Test
  void links_a_return_to_its_own_files_and_events_unless_they_are_withheld() throws IOException {
    attach("Calls.txt", Optional.of("kent-police"));
    long calls =
        demo.view(UNIT, reference).history().stream()
            .mapToLong(entry -> entry.sequence())
            .max()
            .orElseThrow();
    attach("Plan.txt", Optional.of("county-council"));
    attach("Visits.txt", Optional.empty());
    CaseView.MeetingLink meeting = demo.view(UNIT, reference).meetings().get(0);
    PackTarget target = new PackTarget.OfMeeting(meeting.body(), meeting.meeting());
    done(demo.packs.make(UNIT, target));
    demo.packPdfs.run("node", true);

    Document page = page(target);

    assertThat(links(page, "Return from Kent Police"))
        .containsExactly(
            "2 events in the merged chronology > Merged chronology", "Calls.txt > Calls.txt");
    assertThat(links(page, "Integrated Care Board")).isEmpty();
    assertThat(paper(page, "Calls.txt").select("summary").text()).contains("From Kent Police");
    assertThat(paper(page, "Visits.txt").select("summary").text())
        .contains("Attached by Diane Whitlock");
    assertThat(page.select("td:contains(Attachment: Visits.txt)").text())
        .contains("Diane Whitlock");
    assertThat(demo.packs.view(UNIT, target, 1).orElseThrow().parts())
        .as("what the PDF and the API say")
        .filteredOn(part -> part.title().equals("Visits.txt"))
        .extracting(PackView.Part::from)
        .containsExactly("Attached on 10 June 2026");

    demo.advance(Duration.ofMinutes(5));
    var restriction =
        new ReturnChangeCommand.RestrictReturn(
            "review-1", STEP, "kent-police", Set.of("key-events"), Set.of(calls));
    done(demo.casework.returnRequests().change(UNIT, reference, restriction, CommandOptions.now()));
    Document withheld = page(target);

    assertThat(links(withheld, "Return from Kent Police")).isEmpty();
    assertThat(withheld.text()).doesNotContain("Calls.txt", "punched a door.");
    assertThat(links(withheld, "Return from Kent County Council"))
        .hasSize(2)
        .contains("Plan.txt > Plan.txt");
  }
}
