package org.candour.web.work.worklist;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.deploy.demo.DeathReviews.MANAGER;
import static org.candour.deploy.demo.DeathReviews.SPECIALIST;
import static org.candour.deploy.fixture.Commands.done;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.candour.application.common.command.AccessCommand;
import org.candour.application.common.command.AgendaCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.CommentCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.lists.ListRows;
import org.candour.application.reviews.documents.DocumentView;
import org.candour.application.work.home.HomeToday;
import org.candour.deploy.RenderedPages;
import org.candour.deploy.demo.DeathReviews;
import org.candour.deploy.demo.DemoFixture;
import org.candour.domain.time.AtInstant;
import org.candour.web.common.MenuSection;
import org.candour.web.common.Page;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("database")
@DisplayName("A specialist on a review's panel")
class SpecialistHomeTest {
  @AutoClose private final DemoFixture demo = DeathReviews.copy();

  private Document home(TenantUser user) {
    HomeToday view = demo.casework.home().today(user, false).orElseThrow();
    HomePage page = HomePage.of(view, List.of());
    return Jsoup.parse(
        RenderedPages.render(
            page.template(), Page.of(view.caller(), MenuSection.WORK, page.title()), page));
  }

  private DocumentView terms(TenantUser user, String reference) {
    return demo.casework
        .documents()
        .view(user, reference)
        .orElseThrow()
        .find("review-1", "review-terms")
        .orElseThrow();
  }

  private void circulate(String reference, String body) {
    var command =
        new CommentCommand.CirculateDraft(
            "review-1", "review-terms", 1, List.of(body), demo.clock.today().plusDays(7), "");
    done(demo.casework.documents().execute(MANAGER, reference, command, CommandOptions.now()));
  }

  @Test
  void is_asked_for_comments_with_the_panel_and_with_no_other_group() {
    String reference = DeathReviews.meeting(demo, "");
    circulate(reference, "community-safety");
    assertThat(terms(SPECIALIST, reference).toCommentOn()).isEmpty();
    assertThat(home(SPECIALIST).text()).doesNotContain("Comment on the draft");

    circulate(reference, "review-panel");

    assertThat(terms(SPECIALIST, reference).toCommentOn()).containsExactly(1);
    assertThat(home(SPECIALIST).text()).contains("Comment on the draft");
    assertThat(terms(MANAGER, reference).rounds().get(1).awaited()).contains("Bronwen Tate");

    var comment =
        new CommentCommand.CommentOnDraft(
            "review-1", "review-terms", 1, Optional.empty(), false, "", "Ask about stalking.");
    done(demo.casework.documents().execute(SPECIALIST, reference, comment, CommandOptions.now()));
    assertThat(home(SPECIALIST).text()).doesNotContain("Comment on the draft");
    assertThat(terms(MANAGER, reference).rounds().get(1).awaited()).doesNotContain("Bronwen Tate");
  }

  @Test
  void has_on_her_home_only_the_meetings_that_she_is_invited_to() {
    String reference = DeathReviews.meeting(demo, "");
    demo.book(
        MANAGER,
        "community-safety",
        new AtInstant(demo.clock.instant().plus(Duration.ofDays(2))),
        new AgendaCommand.ListItem(reference, "review-1", "report-sign-off"));

    assertThat(demo.casework.home().today(SPECIALIST, false).orElseThrow().meetings())
        .map(ListRows.MeetingRow::body)
        .containsExactly("review-panel");
    assertThat(home(SPECIALIST).select("main a[href$=/meetings]")).hasSize(1);

    demo.onAccess(MANAGER, reference, new AccessCommand.RevokeAccess(SPECIALIST.person(), ""));
    assertThat(home(SPECIALIST).select("main a[href*=/meetings]")).isEmpty();
  }
}
